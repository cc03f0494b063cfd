// The legend of a post's logs: the marks that are on the screen, the most surprising first.

import { reveals } from '../../../scenario/presentation/highlight.js';
import {
  type IndexPointer,
  type LogState,
  markedIndexes,
  revealedMarks,
} from '../../../scenario/presentation/log-cells.js';
import { abridged } from '../../../ui/graphics/abridge.js';
import { type Key, keysOf, sampleTerm, TRACE_KEYS, UNUSUAL_LOOKS } from '../../../ui/log-keys.js';
import type { StepContext } from '../../shared/logs/step-context.js';
import { EDGE_PX, LEGEND_LINES, LETTER_PX, type LogsLayout, SMALL } from './plan.js';
import type { DrawnRow } from './step.js';

const ITEM_GAP = 10;
const TIGHT_GAP = 7;
export const SAMPLE_GAP = 5;
/** It stands for any overwritten command. */
export const STRUCK_SAMPLE = 'ab';

const SHORT: Partial<Record<IndexPointer, string>> = { match: 'matchIndex', next: 'nextIndex' };

export interface LegendItem {
  key:
    | Exclude<Key, 'committed'>
    | Exclude<IndexPointer, 'commit'>
    | 'snapshot'
    | 'term'
    | 'noop'
    | 'joint'
    | 'change'
    | 'omitted'
    | 'safe';
  text: string;
  /** It is used if the legend does not fit. */
  short?: string;
  /** The term whose colour the sample has, or 0. */
  term: number;
  /** The width of its sample. */
  samplePx: number;
}

export function legendOf(rows: readonly DrawnRow[], { safeIndex }: LogState, context: StepContext): LegendItem[] {
  const { t, highlight } = context;
  const { key: words, postKey } = t.logs;
  const drawn = rows.flatMap(({ cells }) => cells);
  const cells = drawn.map(({ cell }) => cell);
  const texts = drawn.flatMap(({ text }) => text?.lines ?? []);
  const entries = cells.filter((cell) => cell.kind === 'entry').filter(({ isUntrusted }) => !isUntrusted);
  const looks = keysOf(cells);
  // Given logs do not say which of their entries are committed.
  const pending = entries.some(({ entry, committed }) => !committed && !entry.text) ? postKey.given : words.pending;
  // If the same entries have both looks, one sample explains them.
  const isDoomed = pending === words.pending && entries.every(({ committed, conflict }) => committed === !conflict);
  const item = (key: LegendItem['key'], text: string, isUsed: boolean, samplePx = 18, term = 0) =>
    isUsed ? { key, text, term, samplePx } : [];
  const has = (start: string) => texts.some((text) => text.startsWith(start));
  const joint = has('C_old,new') ? postKey.joint : postKey.joint.replace('C_old,new', t.logs.joint);
  const shortForms = shortFormsIn(rows);
  // The legend has one example for each sign with which a short configuration label begins.
  const changes = new Map(
    [...shortForms]
      .filter(([short]) => short !== t.logs.joint)
      .map(([short, full]) => [short[0], postKey.means(short, full)]),
  );
  const commits = reveals(highlight, 'commit') && !context.listsIndexes ? outOfView(rows, 'commit') : '';
  const unusual = [
    item('safe', t.logs.safe(safeIndex ?? 0), safeIndex !== undefined, 0),
    ...revealedMarks(highlight).map((mark) => ({
      key: mark,
      text: t.logs.mark[mark] + outOfView(rows, mark),
      short: (SHORT[mark] ?? t.logs.mark[mark]) + outOfView(rows, mark),
      term: 0,
      samplePx: LETTER_PX,
    })),
    item('commit', `commitIndex${commits}`, commits !== '', 2),
    ...Object.values(TRACE_KEYS).map((key) => item(key, words[key], looks.includes(key))),
    item('restoring', words.restoring, looks.includes('restoring')),
    ...UNUSUAL_LOOKS.filter((key) => looks.includes(key) && !(key === 'pending' && isDoomed)).map((key) =>
      item(key, key === 'pending' ? pending : words[key], true, 18, sampleTerm(key, cells)),
    ),
    item('snapshot', postKey.snapshot, has('≤')),
    item('joint', joint, has('C_old,new') || shortForms.has(t.logs.joint), 0),
    ...[...changes.values()].map((text) => item('change', text, true, 0)),
  ].flat();
  const hasBar = drawn.some(({ bar }) => bar);
  return [
    unusual,
    item('term', postKey.term, entries.length > 0, 18, sampleTerm('committed', cells)),
    item('commit', unusual.length > 0 ? postKey.commitShort : postKey.commit, hasBar && !commits, 2),
    item(
      'omitted',
      postKey.omitted,
      drawn.some(({ dots }) => dots),
      0,
    ),
    item('noop', postKey.noop, texts.includes(t.logs.noop), 0),
  ].flat();
}

/** The full label of each configuration that is drawn in its short form. */
function shortFormsIn(rows: readonly DrawnRow[]): Map<string, string> {
  const forms = new Map<string, string>();
  for (const { row, cells } of rows)
    for (const { cell, text } of cells) {
      const [full = '', short] = row.labels.get(cell.first) ?? [];
      const isConfiguration = cell.kind === 'entry' && cell.entry.kind === 'configuration';
      if (isConfiguration && short && text?.lines[0] === short) forms.set(short, full);
    }
  return forms;
}

/** The indexes of a mark that no column in view has, such as ` (S2, S3: 4)`. */
function outOfView(rows: readonly DrawnRow[], mark: IndexPointer): string {
  const names = new Map<number, string[]>();
  for (const { row, name, cells } of rows) {
    const index = markedIndexes(row)[mark];
    const exists = index > 0 || (mark === 'match' && row.progress);
    if (exists && !cells.some(({ cell }) => cell.marks.includes(mark)))
      names.set(index, [...(names.get(index) ?? []), name]);
  }
  return names.size > 0 ? ` (${[...names].map(([index, all]) => `${all.join(', ')}: ${index}`).join('; ')})` : '';
}

export interface PlacedLegend {
  isWhole: boolean;
  items: (LegendItem & { x: number; line: number })[];
  /** Where "…" stands, if items are left out. */
  more: { x: number; line: number } | null;
}

/** As many items as fit into `lines`. They are chosen for the width before stretching, so that a poster has the same. */
export function placeLegend(legend: readonly LegendItem[], layout: LogsLayout, lines: number): PlacedLegend {
  const { measure } = layout;
  const widthPx = layout.width - layout.roomPx * (layout.stretch - 1);
  function fill(all: readonly LegendItem[], reservedPx: number, gap = ITEM_GAP, most = lines) {
    const items: PlacedLegend['items'] = [];
    let [x, line] = [4, 0];
    for (const item of all) {
      const samplePx = item.samplePx && item.samplePx + SAMPLE_GAP;
      const text = abridged(item.text, (part) => measure(part, SMALL) <= widthPx - 4 - reservedPx - samplePx);
      const px = samplePx + Math.ceil(measure(text, SMALL));
      const isFull = x + px > widthPx - (line === most - 1 ? reservedPx : 0);
      if (line + Number(isFull) >= most) continue;
      if (isFull) [x, line] = [4, line + 1];
      items.push({ ...item, text, x, line });
      x += px + gap;
    }
    const isWhole = items.length === all.length && items.every(({ text }, i) => text === all[i]?.text);
    return {
      items,
      isWhole,

      more: isWhole || lines === 0 ? null : { x: x - gap / 2, line },
    };
  }
  const short = legend.map((item) => ({ ...item, text: item.short ?? item.text }));
  const usual = Math.min(lines, LEGEND_LINES);
  const whole = [fill(legend, 0, ITEM_GAP, usual), fill(short, 0)].find(({ isWhole }) => isWhole);
  if (whole) return whole;
  const cut = (items: readonly LegendItem[]) => fill(items, EDGE_PX + TIGHT_GAP, TIGHT_GAP);
  const inOrder = cut(short);
  const minor = short.filter((item) => isMinor(item, layout));
  const minorLast = cut([...short.filter((item) => !minor.includes(item)), ...minor]);
  return basicsIn(minorLast) > basicsIn(inOrder) ? minorLast : inOrder;
}

/** Whether an item gives way to those of the term and the commit bar. The item of C_old,new does so only if the rows are tight. */
const isMinor = ({ key }: LegendItem, { choice }: LogsLayout): boolean =>
  key === 'joint' ? choice.isTight === true : ['change', 'omitted', 'noop'].includes(key);

const basicsIn = ({ items }: PlacedLegend): number =>
  items.filter(({ key }) => key === 'term' || key === 'commit').length;
