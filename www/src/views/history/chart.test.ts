// What the chart of the Lab draws of faults and dots.

import { expect, test } from 'vitest';
import type { OperationView } from '../../analysis/index.js';
import { en } from '../../i18n/en/index.js';
import { withPanelWords } from '../../i18n/index.js';
import type { Mark } from '../../ui/graphics/marks.js';
import { measure } from '../../ui/graphics/text.js';
import { chartOf, type Scene } from './chart.js';
import { operationOf } from './feed.js';
import { lay } from './lanes.js';
import { Points } from './points.js';

const t = await withPanelWords(en);
const END_MS = 1_000;
const REQUEST = { client: 'A', key: 'x', value: '1', expected: null, matched: null, server: 1 };
const OPERATIONS: OperationView[] = [
  { ...REQUEST, id: 0, kind: 'put', mode: null, outcome: 'unknown', calledMs: 100, returnedMs: 300 },
  { ...REQUEST, id: 1, kind: 'get', mode: 'local', value: null, outcome: 'ok', calledMs: 400, returnedMs: 500 },
  { ...REQUEST, id: 2, kind: 'get', mode: 'readIndex', outcome: 'ok', calledMs: 700, returnedMs: 800 },
];

const chartWith = (scene: Partial<Scene>) =>
  chartOf({
    ...{ t, measure, width: 1_000, lanes: lay(OPERATIONS), operationOf, leaderships: [], faults: [] },
    ...{ span: { fromMs: 0, toMs: END_MS }, timeMs: END_MS, endTimeMs: END_MS, scroll: { top: 0, height: 500 } },
    ...{ active: null, unplaced: new Set(), points: new Points(), imported: undefined },
    ...scene,
  });

const textsOf = (marks: Mark[]) => marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : []));

test.for([
  { width: 1_000, apartMs: 0, texts: ['S1 crashes, S2 crashes, S3 crashes, S4 crashes'] },
  { width: 330, apartMs: 0, texts: ['S1 crashes, S2 crashes', '2 unlabelled events'] },
  { width: 1_000, apartMs: 1, texts: ['S1 crashes', '3 unlabelled events'] },
])('at $width px, each of four faults $apartMs ms apart is named or counted', ({ width, apartMs, texts }) => {
  const faults = [1, 2, 3, 4].map((step) => ({
    at: { step, timeMs: 400 + step * apartMs },
    text: `S${step} crashes`,
    isRepair: false,
  }));
  expect(textsOf(chartWith({ width, faults }).leaders.marks)).toEqual(texts);
});

test.for([
  { order: [0, 2], numbers: ['1', '2'] },
  { order: [1, 0, 2], numbers: ['1', '3'] },
])('in the order $order, an unanswered write has a dot only on its own bar', ({ order, numbers }) => {
  const dotsOf = (points: Points) => chartWith({ points }).clients.marks;
  const marks = dotsOf(Points.of(OPERATIONS, [{ operations: order }]));
  expect(textsOf(marks).filter((text) => /^\d$/.test(text))).toEqual(numbers);
  expect(marks.length - dotsOf(new Points()).length, 'a dot and a number each').toBe(2 * numbers.length);
});
