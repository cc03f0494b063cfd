// Finds the name that a user probably meant.

const MAX_EDITS = 3;
/** A shorter fragment would match too many names. */
const MIN_FRAGMENT = 3;

/** The name that `typed` is most likely a misspelling of, if any is close enough. */
export function closestName(typed: string, names: readonly string[]): string | undefined {
  let limit = Math.min(MAX_EDITS, Math.floor(typed.length / 3));
  let closest: string | undefined;
  for (const name of names) {
    if (Math.abs(name.length - typed.length) > limit) continue;
    const edits = editDistance(typed.toLowerCase(), name.toLowerCase());
    if (edits <= limit) {
      closest = name;
      limit = edits - 1;
    }
  }
  // A short word may have no edit to spare for two swapped letters.
  return closest ?? names.find((name) => name.length === typed.length && sortedLetters(name) === sortedLetters(typed));
}

/** Like {@link closestName}, but also for a name that was typed in part, or with an ending. */
export function nearestName(typed: string, names: readonly string[], minFragment = MIN_FRAGMENT): string | undefined {
  const startsWordOf = (fragment: string, whole: string): boolean =>
    fragment.length >= minFragment && `-${whole.toLowerCase()}`.includes(`-${fragment.toLowerCase()}`);
  return closestName(typed, names) ?? names.find((name) => startsWordOf(typed, name) || startsWordOf(name, typed));
}

const sortedLetters = (word: string): string => [...word].sort().join('');

/** The number of insertions, deletions, replacements and swaps of neighbours that turn `a` into `b`. */
function editDistance(a: string, b: string): number {
  let twoAbove: number[] = [];
  let above = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 0; i < a.length; i++) {
    const row = [i + 1];
    for (let j = 0; j < b.length; j++) {
      const swap = a[i] === b[j - 1] && a[i - 1] === b[j] ? (twoAbove[j - 1] ?? 0) + 1 : Number.POSITIVE_INFINITY;
      row.push(Math.min((row[j] ?? 0) + 1, (above[j + 1] ?? 0) + 1, (above[j] ?? 0) + Number(a[i] !== b[j]), swap));
    }
    twoAbove = above;
    above = row;
  }
  return above[b.length] ?? 0;
}
