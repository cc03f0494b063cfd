import { expect, test } from 'vitest';
import type { OperationView } from '../../analysis/index.js';
import { loadStrings, withPanelWords } from '../../i18n/index.js';
import { labelsOf } from './bars.js';
import { labelPx, shorten } from './labels.js';
import { draw, lay } from './lanes.js';

const en = await withPanelWords(await loadStrings('en'));
const OUTCOMES = ['ok', 'fail', 'ok', 'unknown'] as const;

test.each([120, 200, 280, 400, 900])('in %i px no label or sign of a row covers another', (width) => {
  const operations = [0, 20, 130, 400, 470, 700, 980].map((calledMs, id) => ({
    id,
    client: 'a',
    kind: 'put',
    key: 'x',
    value: String(10 ** (id % 3)),
    outcome: OUTCOMES[id % 4],
    calledMs,
    returnedMs: calledMs + (id === 4 ? 200 : 10),
  })) as OperationView[];
  const items = draw(lay(operations)[0]?.rows[0] ?? [], { fromMs: 5, toMs: 1_000 }, width, new Set());
  const boxes = labelsOf(items, { width, labelsBeside: true, imported: undefined }, en)
    .flatMap((label) => {
      if (!label) return [];
      const { text, x, side, markX } = label;
      const left = side === 'beside before' ? x - labelPx(text) : x;
      return [...(text ? [[left, left + labelPx(text)]] : []), ...(markX === null ? [] : [[markX, markX + 10]])];
    })
    .sort(([a = 0], [b = 0]) => a - b);
  expect(boxes.length).toBeGreaterThan(1);
  const edges = [0, ...boxes.flat(), width];
  expect(edges).toEqual(edges.toSorted((a, b) => a - b));
});

test('a Chinese label is shortened by the width of its characters', () => {
  expect(shorten('名字=张三', 51)).toBe('名字=张三');
  expect(shorten('名字=张三', 40)).toBe('名字=…');
  expect(shorten('x=abc', 40)).toBe('x=abc');
  expect(shorten('x=abc', 26)).toBe('');
});
