// How the views draw entries that are kept beside a snapshot, and a snapshot that is being restored. Semicolons separate lines.

import { expect, test } from 'vitest';
import { record } from '../../testing/recordings.js';
import type { Mark } from '../ui/graphics/marks.js';
import { measure } from '../ui/graphics/text.js';
import type { Language } from '../util/language.js';
import { layOutStep } from '../views/rows/layout/step.js';
import { drawRows } from '../views/rows/rows.js';
import { sequenceOf, traceOf } from '../views/sequence/rows.js';
import { describeRows } from '../views/sequence/sequence.js';
import { snapshotProgress } from '../views/shared/cluster/facts.js';
import { stillAt } from './picture/picture.js';
import { LIGHT } from './poster/colours.js';
import { drawLogs, figureLogs } from './poster/logs/logs.js';
import { drawRing } from './poster/ring/ring.js';
import type { PosterMoment } from './poster/view.js';

const BEHIND = 'servers 3; elect S1; crash S3; write a = 1; write a = 2; write a = 3';
const RESTORING = `restore S3 1s; ${BEHIND}; snapshot S1 keep 2; restart S3 nowait; wait until S3 is restoring`;

/** The scene of the last caption, from a recorded run. */
async function sceneOf(lines: string, language: Language = 'en'): Promise<PosterMoment> {
  const text = `${lines}; > End`.replaceAll('; ', '\n');
  return stillAt(await record(text), text.match(/^>/gm)?.length, language).still.scenes[0] as PosterMoment;
}

const textsOf = (marks: Mark[]) => marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : []));
const rowsOf = (scene: PosterMoment, width = 650) => drawRows(scene, { width, palette: LIGHT, isPicture: true });

/** A server's cells in the view `logs`: the snapshot in brackets, a kept entry with `_`, and `|` for the commit bar. */
function cellsIn(scene: PosterMoment, id: number): string {
  const { cells = [] } = figureLogs(scene, 650, 200, true).logs.rows[id - 1] ?? {};
  const texts = cells.flatMap(({ cell, bar, text }) => {
    const own =
      cell.kind === 'entry' ? `${text?.lines.join('')}${cell.isKept ? '_' : ''}` : `[${cell.first}-${cell.last}]`;
    return cell.kind === 'empty' ? [] : own + (bar ? '|' : '');
  });
  return texts.join(' ');
}

test('kept entries stay in their columns, and the legend and the text alternative name them', async () => {
  const scene = await sceneOf(`${BEHIND}; snapshot S1 S2 keep 2`);
  for (const width of [360, 650])
    expect(textsOf(rowsOf(scene, width).marks)).toEqual(
      expect.arrayContaining([
        expect.stringMatching(/^snapshot 1–4/),
        'a = 2',
        'a = 3',
        'in the snapshot, and still kept',
      ]),
    );
  const onPhone = drawRows(scene, { width: 380, palette: LIGHT });
  expect(textsOf(onPhone.marks)).toEqual(
    expect.arrayContaining(['known committed', 'in the snapshot, and still kept']),
  );
  expect(cellsIn(scene, 1)).toBe('[1-2] a=2_ a=3_|');
  expect(rowsOf(scene).alternative).toContain('snapshot through 4, term 1, keeps 3 to 4');
  expect(drawLogs(scene, 650, true).alternative).toContain('snapshot through 4, keeps 3 to 4');
  expect(drawLogs(scene, 650, true).key.map(({ key }) => key)).toContain('kept');
});

test('a snapshot whose entries are all kept has its title below them', async () => {
  const scene = await sceneOf(`${BEHIND}; snapshot S1 keep 9`);
  const { marks, servers } = rowsOf(scene);
  const title = marks.find((mark) => mark.kind === 'text' && mark.text === 'snapshot 1–4');
  const y = title?.kind === 'text' ? title.y + title.matrix[5] : Number.NaN;
  expect(y).toBeCloseTo((Number(servers[0]?.y) + Number(servers[1]?.y)) / 2, -1);
  expect(cellsIn(scene, 1)).toBe('no-op_ a=1_ a=2_ a=3_|');
});

test('the first kept entry begins a column, however long the log is', async () => {
  const writes = Array.from({ length: 60 }, (_, i) => `write a = ${i} nowait`).join('; ');
  const scene = await sceneOf(`servers 3; elect S1; ${writes}; wait 500ms; snapshot S1 keep 55`);
  const { columns } = layOutStep(scene, { width: 360, palette: LIGHT, measure });
  expect(columns.find(({ first }) => first === 7)?.kind).toMatch(/whole|folded/);
});

test('what an automatic snapshot retains is drawn only if a member can catch up from it', async () => {
  const automatic = 'cluster {"options": {"compactEvery": 4}}';
  expect(cellsIn(await sceneOf(`${automatic}; ${BEHIND}`), 1)).toBe('[1-1] a=1_ a=2_ a=3_|');
  expect(cellsIn(await sceneOf(`${automatic}; ${BEHIND.replace('crash S3; ', '')}`), 2)).toBe('[1-4]|');
});

test('a kept change of members says what it changed', async () => {
  const scene = await sceneOf('servers 3; elect S1; remove S3; add S4 as learner; snapshot S1 keep 2');
  expect(cellsIn(scene, 1)).toBe('[1-1] remove S3_ learner S4_|');
});

test.for([
  ['en', 'restoring 1–4', 'restoring snapshot through 4'],
  ['zh', '恢复中 1–4', '正在恢复快照（至索引 4'],
] as const)(
  'a snapshot that is being restored has no values and no commit bar (%s)',
  async ([language, title, spoken]) => {
    const scene = await sceneOf(RESTORING, language);
    const { marks, alternative } = rowsOf(scene);
    expect(textsOf(marks)).toContain(title);
    expect(textsOf(marks).filter((text) => text === 'a=3')).toHaveLength(1);
    expect(alternative).toContain(spoken);
    expect(cellsIn(scene, 3)).toBe('[1-4]');
    expect(drawLogs(scene, 650, true).key.map(({ key }) => key)).toContain('restoring');
  },
);

test.for([
  ['once it is restored', ''],
  ['after a crash has lost it once', 'crash S3; restart S3 nowait; wait until S3 is restoring; '],
])('a snapshot has its values %s', async ([, lines]) => {
  const scene = await sceneOf(`${RESTORING}; highlight snapshot; > Restoring.; ${lines}wait until S3 has restored`);
  expect(textsOf(rowsOf(scene).marks).filter((text) => text === 'a=3')).toHaveLength(2);
  expect(cellsIn(scene, 3)).toBe('[1-4]|');
});

test.for([
  ['en', 'restoring snapshot'],
  ['zh', '快照恢复中'],
] as const)('the ring marks a server until it has restored its snapshot (%s)', async ([language, label]) => {
  const during = await sceneOf(RESTORING, language);
  for (const width of [360, 650]) expect(textsOf(drawRing(during, width).marks).join()).toContain(label);
  const after = await sceneOf(`${RESTORING}; wait until S3 has restored`, language);
  expect(textsOf(drawRing(after, 650).marks).join()).not.toContain(label);
});

test('a highlight says which snapshot is being restored', async () => {
  expect(rowsOf(await sceneOf(`${RESTORING}; highlight snapshot`)).alternative).toContain(
    'Snapshot of S3 (index 4, term 1): being restored',
  );
});

test.for(['', '; wait until S3 has restored'])(
  'a follower does not receive the snapshot that it has%s',
  async (lines) => {
    const { run } = await sceneOf(`${RESTORING}; write a = 4; snapshot S1${lines}`);
    expect(snapshotProgress(run.frame(), 3)).toBeNull();
  },
);

test('a sequence diagram tells what is kept, and when a restore starts and ends', async () => {
  const scene = await sceneOf(`show sequence; ${RESTORING}; wait until S3 has restored`);
  const trace = traceOf(scene).readTo(scene.run.frame().header.step);
  expect(describeRows(sequenceOf(trace, [], scene), scene.t).filter((row) => row.includes(' snapshot'))).toEqual([
    'S1: snapshot up to index 4, keeps #3–4',
    'S3: starts to restore snapshot ≤4',
    'S3: has restored snapshot ≤4',
  ]);
});

test('a change of members is whole beside a snapshot that the figure starts with', async () => {
  const start =
    'show rows; hide terms no-ops; start 1; servers 3; elect S1; write a = 1; snapshot S1 S2 S3; write a = 2; > One.';
  const scene = await sceneOf(`${start}; add S4 at once; write a = 3`);
  expect(textsOf(rowsOf(scene).marks)).toEqual(expect.arrayContaining(['a = 2', 'voter S4', 'a = 3']));
});
