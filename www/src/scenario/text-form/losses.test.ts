// `heal` ends a `loss`. ` / ` separates lines.

import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import type { Action, Cluster } from '../../engine.js';
import { en } from '../../i18n/en/index.js';
import { makeMove } from '../../moves/play.js';
import { compileButtons } from '../../moves/press.js';
import { takeOver } from '../../moves/take-over.js';
import { narratePress } from '../../narration/moves/button-press.js';
import { compileText, parse } from './index.js';

const textOf = (lines: string): string => `servers 3 / elect S1 / ${lines}`.replaceAll(' / ', '\n');
const SILENCED = 'loss S1 S2 100% / loss S1 S3 100%';
const BY_JSON = 'do {"type": "setLoss", "a": 1, "b": 2, "permille": 500}';
const EVERYWHERE = 'do {"type": "setLoss", "permille": 10}';

const ratesIn = (actions: readonly (Action | undefined)[]): string[] =>
  actions.flatMap((one) =>
    one?.type === 'setLoss' ? `${one.a}${one.oneWay ? '>' : '-'}${one.b}: ${one.permille}` : [],
  );

/** The run of a text at its end, which a reader has taken over. */
async function played(script: string): Promise<Cluster> {
  using authored = await openCluster({ script });
  authored.runScript();
  return await takeOver(authored);
}

async function ratesOfLastLine(text: string): Promise<string[]> {
  const { scenario, lines } = await compileText(parse(textOf(text)));
  return ratesIn(scenario.script?.slice(lines.at(-1)?.start).map((step) => step.do) ?? []);
}

test.for<[before: string, heal: string, rates: string[]]>([
  [SILENCED, 'heal', ['1-2: 0', '1-3: 0']],
  [SILENCED, 'heal S2', ['1-2: 0']],
  [SILENCED, 'heal S3 S1', ['1-3: 0']],
  [SILENCED, 'heal S2 -> S1', ['2>1: 0']],
  [`${SILENCED} / heal S2 -> S1 / loss S1 S3 ok`, 'heal', ['1>2: 0']],
  [`${SILENCED} / isolate S3 / partition S2`, 'heal', ['1-2: 0', '1-3: 0']],
  [`${SILENCED} / heal`, 'heal', []],
  [`${SILENCED} / ${EVERYWHERE}`, 'heal', []],
  ['cluster {"network": {"lossPermille": 1}} / loss S2 -> S3 30%', 'heal', ['2>3: 1']],
])('after %s, %s sets the same rates in a line and in a button', async ([before, heal, rates]) => {
  expect(await ratesOfLastLine(`${before} / ${heal}`)).toEqual(rates);
  const script = textOf(`${before} / button "Go": ${heal}`);
  using cluster = await played(script);
  expect(ratesIn(compileButtons(script)[0]?.(cluster).flatMap(({ actions }) => actions) ?? [])).toEqual(rates);
});

test.for([BY_JSON, `loss S1 S2 30% / ${BY_JSON}`])('the line heal keeps the rate after %s', async (before) => {
  expect(await ratesOfLastLine(`${before} / heal`)).toEqual([]);
});

test('a write succeeds after the line heal', async () => {
  const text = textOf(`${SILENCED} / write x = 1 / expect write fails / heal / write x = 2 / expect write succeeds`);
  await expect(compileText(parse(text))).resolves.toHaveProperty('scenario');
});

test.for(['button', 'move'])('the %s Heal ends the loss that a button has set', async (kind) => {
  const script = textOf(`button "Lose": ${SILENCED.replace(' /', ';')} / button "Heal": heal`);
  using cluster = await played(script);
  const [lose, heal] = compileButtons(script);
  lose?.(cluster);
  const move = kind === 'move' ? makeMove(cluster, { kind: 'heal' }) : heal?.(cluster).at(-1);
  expect(move && narratePress(cluster, move, en)?.result).toBe('S1 steps down. S2 is the leader.');
  makeMove(cluster, { kind: 'write' });
  expect(cluster.history().at(-1)?.outcome).toBe('ok');
});

test.for(['S1 –> S3', 'S1—>S3', 'S1 −> S3'])('an arrow may have a dash, as in %s', async (link) => {
  expect(await ratesOfLastLine(`loss ${link} 5%`)).toEqual(['1>3: 50']);
});
