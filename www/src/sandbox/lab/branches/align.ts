import type { EventView } from '../../../analysis/index.js';

/** Events of two branches beside each other; where only one has it, the other side is empty. */
export interface AlignedRow {
  a: EventView | null;
  b: EventView | null;
  /** `moved`: the same thing happened at another time. */
  kind: 'same' | 'moved' | 'differs';
  /** The first row that is not the same on both sides. */
  first: boolean;
}

/** Aligns two lists of events by their longest common subsequence. */
export function align(a: readonly EventView[], b: readonly EventView[]): AlignedRow[] {
  const common = longestCommon(a, b);
  const rows: AlignedRow[] = [];
  let i = 0;
  let j = 0;
  const unmatched = (toI: number, toJ: number) => {
    // Unmatched events of both sides share rows.
    while (i < toI || j < toJ) {
      rows.push({
        a: i < toI ? (a[i++] as EventView) : null,
        b: j < toJ ? (b[j++] as EventView) : null,
        kind: 'differs',
        first: false,
      });
    }
  };
  for (const [atA, atB] of common) {
    unmatched(atA, atB);
    const left = a[i++] as EventView;
    const right = b[j++] as EventView;
    rows.push({ a: left, b: right, kind: left.timeMs === right.timeMs ? 'same' : 'moved', first: false });
  }
  unmatched(a.length, b.length);
  const first = rows.find(({ kind }) => kind !== 'same');
  if (first) first.first = true;
  return rows;
}

function isSame(a: EventView, b: EventView): boolean {
  return a.kind === b.kind && a.server === b.server && a.text === b.text;
}

/** The index pairs of a longest common subsequence. Quadratic, because both lists are short. */
function longestCommon(a: readonly EventView[], b: readonly EventView[]): [number, number][] {
  const best = Array.from({ length: a.length + 1 }, () => new Uint16Array(b.length + 1));
  const at = (i: number, j: number) => best[i]?.[j] ?? 0;
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      const same = isSame(a[i] as EventView, b[j] as EventView);
      (best[i] as Uint16Array)[j] = same ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1));
    }
  }
  const pairs: [number, number][] = [];
  for (let [i, j] = [0, 0]; i < a.length && j < b.length;) {
    if (isSame(a[i] as EventView, b[j] as EventView) && at(i, j) === at(i + 1, j + 1) + 1) pairs.push([i++, j++]);
    else if (at(i + 1, j) >= at(i, j + 1)) i++;
    else j++;
  }
  return pairs;
}
