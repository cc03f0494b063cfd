// Marks beside an old leader, in a figure's recording. `; ` separates lines.

import { expect, test } from 'vitest';
import { textOf } from '../../testing/membership-scenes.js';
import { drawnServers, readMembership } from '../analysis/cluster/membership.js';
import { Cluster } from '../engine.js';
import { en } from '../i18n/en/index.js';
import { withPanelWords } from '../i18n/index.js';
import { zh } from '../i18n/zh/index.js';
import { serverNotes } from '../sandbox/inspector/notes.js';
import { compile, record } from './markdown/recorder.js';
import { stillAt } from './picture/picture.js';
import { figureLogs } from './poster/logs/logs.js';
import type { PosterMoment } from './poster/view.js';

const ALONE = 'servers 3; elect S1; isolate S1';
const REPLACED = `${ALONE}; write x = 1; elect S2; write x = 2`;

const sceneOf = async (text: string) => stillAt(await record(textOf(text)), 1, 'en').still.scenes[0] as PosterMoment;
const cellsIn = async (text: string) =>
  figureLogs(await sceneOf(text), 2000, 400, false).logs.rows.map(({ cells }) => cells.map(({ cell }) => cell));

test.for([
  [`${REPLACED}; crash S2`, ['S1 2']],
  [`${REPLACED}; snapshot S2`, ['S1 2']],
  [`${ALONE}; write x = 1; crash S1`, []],
  ['servers 3; elect S1; write x = 1; crash S3; write x = 2; snapshot S1; snapshot S2', []],
  ['logs 1 1 1 | 1 2 | 1 2; crash S2; crash S3', ['S1 2', 'S1 3']],
  ['logs 1 1 1 | 1 2 | 1 2; isolate S1; elect S2; write x = 1; snapshot S2', ['S1 2', 'S1 3']],
] as const)('what is hatched after %s', async ([text, expected]) => {
  const hatched = (await cellsIn(text)).flatMap((row, i) =>
    row.flatMap((cell) => (cell.kind === 'entry' && cell.conflict ? `S${i + 1} ${cell.first}` : [])),
  );
  expect(hatched).toEqual(expected);
});

test("no cell has an old leader's matchIndex", async () => {
  const marks = async (text: string) => (await cellsIn(text)).flat().flatMap((cell) => cell.marks);
  await expect(marks(REPLACED)).resolves.toContain('match');
  await expect(marks(`${REPLACED}; crash S2`)).resolves.not.toContain('match');
});

test.for([
  'partition S1 S5 | S2 S3 S4; wait 300ms; elect S2',
  'partition S1 | S5 | S2 S3 S4; elect S2; partition S1 S5 | S2 S3 S4; wait 300ms',
])('an entry that Raft may overwrite is not red: %s', async (end) => {
  const [row] = await cellsIn(
    `elect S1; partition S1 S2; write x = 1; elect S5 nowait; wait until S5 is leader; ${end}`,
  );
  expect(row?.[1]?.overwritten).toMatchObject({ entry: { text: 'x=1' }, was: 'uncommitted' });
});

test.for([
  [`${ALONE}; remove S3 nowait; elect S2; crash S2`, []],
  [`${ALONE}; add S4 as learner nowait; elect S2; crash S2`, []],
  [`${ALONE}; remove S1 nowait; elect S2`, []],
  ['servers 4; elect S1; isolate S1; add S5 as learner nowait; elect S2; remove S4; crash S2', ['removed']],
] as const)('a doomed change adds and removes nobody: %s', async ([text, others]) => {
  const { run } = await sceneOf(text);
  const membership = readMembership(run);
  const exits = drawnServers(run.frame(), membership).map(({ id }) => membership.servers[id - 1]?.exit);
  expect(exits).toEqual([null, null, null, ...others]);
});

test.for([
  [`${ALONE}; write x = 1`, /entry 2 yet:.*还不能提交/],
  [REPLACED, /entry 2:.*无法提交/],
] as const)('Inspect promises no commit to an old leader: %s', async ([text, expected]) => {
  using run = await Cluster.fromScenario(JSON.stringify(await compile(textOf(text))));
  run.runScript();
  const languages = await Promise.all([en, zh].map((t) => withPanelWords(t)));
  expect(languages.flatMap((t) => serverNotes(run, run.inspect(1), t)).join()).toMatch(expected);
});
