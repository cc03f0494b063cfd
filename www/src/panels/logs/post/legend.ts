// The legend of a post's logs: the marks that are on the screen, the most surprising first.

import { type LogState, type Mark, revealedMarks } from '../../../model/logs/log-cells.js';
import { cutTo } from '../../../ui/graphics/measure.js';
import { type Key, keysOf, sampleTerm, TRACE_KEYS } from '../../../ui/log-keys.js';
import { EDGE_PX, LETTER_PX, type LogsLayout, SMALL } from './plan.js';
import type { DrawnRow } from './step.js';
import type { StepContext } from './story.js';

const ITEM_GAP = 10;
export const SAMPLE_GAP = 5;
/** It stands for any overwritten command. */
export const STRUCK_SAMPLE = 'ab';

const SHORT: Partial<Record<Mark, string>> = { match: 'matchIndex', next: 'nextIndex' };

export interface LegendItem {
  key: Exclude<Key, 'committed'> | Exclude<Mark, 'commit'> | 'snapshot' | 'term' | 'noop' | 'joint' | 'safe';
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
  const entries = cells.filter((cell) => cell.kind === 'entry');
  const looks = keysOf(cells);
  // Given logs do not say which of their entries are committed.
  const pending = entries.some(({ entry, committed }) => !committed && !entry.text) ? postKey.given : words.pending;
  // If the same entries have both looks, one sample explains them.
  const isDoomed = pending === words.pending && entries.every(({ committed, conflict }) => committed === !conflict);
  const item = (key: LegendItem['key'], text: string, isUsed: boolean, samplePx = 18, term = 0) =>
    isUsed ? { key, text, term, samplePx } : [];
  const has = (start: string) => texts.some((text) => text.startsWith(start));
  const unusual = [
    item('safe', t.logs.safe(safeIndex ?? 0), safeIndex !== undefined, 0),
    ...revealedMarks(highlight).map((mark) => ({
      key: mark,
      text: t.logs.mark[mark],
      short: SHORT[mark] ?? t.logs.mark[mark],
      term: 0,
      samplePx: LETTER_PX,
    })),
    ...Object.values(TRACE_KEYS).map((key) => item(key, words[key], looks.includes(key))),
    item('conflict', words.conflict, looks.includes('conflict'), 18, sampleTerm('conflict', cells)),
    item('pending', pending, looks.includes('pending') && !isDoomed, 18, sampleTerm('pending', cells)),
    item('volatile', words.volatile, looks.includes('volatile'), 18, sampleTerm('volatile', cells)),
    item('snapshot', postKey.snapshot, has('≤')),
    item('joint', postKey.joint, has('C_old,new'), 0),
  ].flat();
  const hasBar = drawn.some(({ bar }) => bar);
  return [
    unusual,
    item('term', postKey.term, entries.length > 0, 18, sampleTerm('committed', cells)),
    item('commit', unusual.length > 0 ? postKey.commitShort : postKey.commit, hasBar, 2),
    item('noop', postKey.noop, texts.includes(t.logs.noop), 0),
  ].flat();
}

export interface PlacedLegend {
  items: (LegendItem & { x: number; line: number })[];
  /** Where "…" stands, if items are left out. */
  more: { x: number; line: number } | null;
}

/** As many items as fit into `lines`. They are chosen for the width before stretching, so that a poster has the same. */
export function placeLegend(legend: readonly LegendItem[], layout: LogsLayout, lines: number): PlacedLegend {
  const { measure } = layout;
  const widthPx = layout.width - layout.roomPx * (layout.stretch - 1);
  function fill(all: readonly LegendItem[], reservedPx: number) {
    const items: PlacedLegend['items'] = [];
    let [x, line] = [4, 0];
    for (const item of all) {
      const samplePx = item.samplePx && item.samplePx + SAMPLE_GAP;
      const text = cutTo(item.text, widthPx - 4 - reservedPx - samplePx, SMALL, measure);
      const px = samplePx + Math.ceil(measure(text, SMALL));
      const isFull = x + px > widthPx - (line === lines - 1 ? reservedPx : 0);
      if (line + Number(isFull) >= lines) continue;
      if (isFull) [x, line] = [4, line + 1];
      items.push({ ...item, text, x, line });
      x += px + ITEM_GAP;
    }
    const isWhole = items.length === all.length && items.every(({ text }, i) => text === all[i]?.text);
    return { items, more: isWhole || lines === 0 ? null : { x: x - ITEM_GAP / 2, line } };
  }
  const short = legend.map((item) => ({ ...item, text: item.short ?? item.text }));
  return [fill(legend, 0), fill(short, 0)].find(({ more }) => !more) ?? fill(short, EDGE_PX + ITEM_GAP);
}
