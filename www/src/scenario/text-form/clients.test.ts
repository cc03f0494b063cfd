// The lines about clients, clocks, single messages and time. ` / ` separates lines.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { scanFolder } from '../../../testing/scan.js';
import { failureOf } from '../../engine/error.js';
import { chineseError } from '../../i18n/zh/errors.js';
import { compileButtons } from '../../moves/press.js';
import { takeOver } from '../../moves/take-over.js';
import { narratePress } from '../../narration/moves/button-press.js';
import { captionMoments } from '../../store/playback/run-ahead.js';
import { compileText, parse } from './index.js';

const lines = (text: string): string => text.replaceAll(' / ', '\n');
const NAMES = { tag: 'en', serverName: (id: number) => `S${id}`, isLabel: () => false };
const LED = 'servers 3 / leases / elect S1 / write x = 1';
const compile = async (text: string) => compileText(parse(lines(text)));
const STORIES = `${import.meta.dirname}/../../../testing/client-stories`;

// Their `expect` lines are the assertions.
test.for(scanFolder(STORIES, /\.raft$/))('the story %s runs to its last caption', async (name) => {
  const script = readFileSync(`${STORIES}/${name}`, 'utf8');
  using cluster = await openCluster({ script });
  expect(captionMoments(cluster)).toHaveLength(script.match(/^>/gm)?.length ?? -1);
});

test.each([
  ['read x lease', { type: 'clientRead', mode: 'lease', server: 1 }],
  ['read x session from S2 as bob', { type: 'clientRead', mode: 'session', server: 2, client: 'bob' }],
  ['sync as B / read x from S2 session as B / expect read gives 1', { type: 'clientSync', client: 'B', server: 1 }],
  ['cas x 1 -> 2 / expect write succeeds / expect x = 2 on S1', { type: 'clientCas', expected: '1', value: '2' }],
  ['cas x 1->2 as B', { type: 'clientCas', expected: '1', value: '2', client: 'B' }],
  ['cas x = "a -> b" → c', { type: 'clientCas', expected: 'a -> b', value: 'c' }],
  ['cas y nothing -> 2 / expect y = 2 on S1', { type: 'clientCas', value: '2' }],
  ['cas x 7 -> 2 / expect write fails / expect x = 1 on S1', { type: 'clientCas', expected: '7' }],
  ['delete x / read x / expect read gives nothing', { type: 'clientDelete', key: 'x' }],
  ['isolate S1 / write x = 2 as B / elect S2 / retry to S2 as B', { type: 'clientRetry', client: 'B', server: 2 }],
  ['isolate S1 / write x = 2 / retry to S2 / retry to S3', { type: 'clientRetry', server: 3 }],
  ['write x = 2 nowait / crash S1 / cas x 7 -> 8 as B / retry / expect write succeeds', { type: 'clientRetry' }],
  [
    'append x += bar / read x / expect read gives 1bar / expect read is not stale',
    { type: 'clientAppend', value: 'bar' },
  ],
  ['append "a b"+="c d" as B', { type: 'clientAppend', key: 'a b', value: 'c d', client: 'B' }],
  ['clock S1 150%', { type: 'setClockRate', server: 1, permille: 1500 }],
  ['clock S1 S2 +200ms', { type: 'jumpClock', server: 2, ms: 200 }],
  ['clock leader −0.2 s', { type: 'jumpClock', server: 1, ms: -200 }],
  ['clock S1 ok', { type: 'setClockRate', permille: 1000 }],
  ['heartbeat leader', { type: 'heartbeat', server: 1 }],
  ['duplicate heartbeat to S2', { type: 'duplicate', message: { kind: 'AppendEntries', from: 1, to: 2 } }],
  ['delay heartbeat S1 -> S2 50ms', { type: 'delay', ms: 50 }],
  ['loss S1 -> S2 30％', { type: 'setLoss', a: 1, b: 2, oneWay: true, permille: 300 }],
  ['loss S1 S2 ok', { type: 'setLoss', a: 1, b: 2, permille: 0 }],
  ['write x = 2 nowait / wait until write succeeds / expect S1 commits entry 3', { type: 'clientWrite', value: '2' }],
])('%s', async (text, action) => {
  const { script = [] } = (await compile(`${LED} / ${text}`)).scenario;
  expect(script.map((step) => step.do)).toContainEqual(expect.objectContaining(action));
});

test.each<[text: string, reason: string, says: string]>([
  ['expect read gives 1', 'noReadYet', 'no such read'],
  ['read x nowait / expect read gives 1', 'readIsPending', 'wait until'],
  ['read x / expect read is stale', 'foundFreshRead', '"1"'],
  ['read x / expect read fails', 'foundRead', '"1"'],
  ['read x nowait / wait until read gives 2', 'foundRead', '"1"'],
  ['isolate S1 / read x / expect read gives 1', 'foundReadFailed', 'no reply'],
  ['read x / expect read 1', 'unexpectedWord', 'expect read gives 1'],
  ['read x local lease', 'twoReadModes', 'remove one'],
  ['cas x 7 -> 8 / expect write succeeds', 'foundMismatch', 'another value'],
  ['cas x 7 -> 8 / expect cas fails', 'unexpectedWord', 'expect write fails'],
  ['cas x 1 2', 'unexpectedWord', 'cas x 1 -> 2'],
  ['cas x 1 -> nothing', 'casToNothing', 'delete'],
  ['expect S2 commits 5', 'foundState', 'commitIndex=2'],
  ['wait until S2 commits 5', 'neverCommittedHere', 'entry 5'],
  ['transfer S2 / expect S2 is in term 1', 'foundState', 'currentTerm=2'],
  ['expect S2 times out', 'unexpectedWord', 'times'],
  ['expect S2 has a lease', 'foundNoLease', 'only a leader'],
  ['wait until S1 has no lease', 'foundLease', 'has a lease'],
  ['crash S2 / wait until x = 5 on S2', 'claimOfStopped', 'restart'],
  ['expect no leader with the rule', 'sideWithoutCompare', 'compare'],
  ['clock S1 +5%', 'notAClockChange', '150%'],
  ['clock S1 200ms', 'notAClockChange', '+200ms'],
  ['clock S1 0%', 'notAPercentage', 'from 0.1% to 10000%'],
  ['loss S1 S2 150%', 'notAPercentage', 'from 0% to 100%'],
  ['loss S1 S2 0.3', 'notAPercentage', '30%'],
  ['heartbeat S2', 'heartbeatOfFollower', 'heartbeat leader'],
  ['retry', 'retryAfterReply', 'nowait'],
  ['retry as B', 'retryWithoutWrite', 'write before'],
  ['isolate S1 / write x = 2 as Ann / retry as B', 'retryOfOtherClient', 'as Ann'],
  ['expect S1 is follower', 'foundRole', 'S1 is leader in term 1'],
  ['read x log', 'unexpectedWord', 'local | lease | session'],
  ['write x += 1', 'notAnAssignment', 'append x += bar'],
  ['button "Go": append SET 5', 'labelInButton', 'append x += bar'],
])('%s is an error at its last line', async (written, reason, says) => {
  const text = `${LED} / ${written}`;
  const error = await compile(text).catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ reason, details: { line: text.split(' / ').length } });
  expect(failureOf(error).message).toContain(says);
  expect(chineseError(failureOf(error))).toMatch(/\p{sc=Han}{4}/u);
});

test.each(['read x lease', 'expect S1 has no lease', 'button "Read": read x from leader lease'])(
  '%s needs leases',
  async (line) => {
    await expect(compile(`elect S1 / ${line}`)).rejects.toMatchObject({ reason: 'leasesAreOff', details: { line: 2 } });
  },
);

test.each(['leases', 'gap 0ms'])('%s cannot change a built-in scenario', (line) => {
  expect(() => parse(`scenario figure-8\n${line}`)).toThrow(/^line 2: .* remove this line/);
});

test.each(['clock', 'lease', 'leases', 'retry', 'session', 'cas', 'loss', 'gap', 'sync', 'read', 'with'])(
  'a server, a client and a key can be named %s',
  async (name) => {
    const text =
      'servers _ B C / leases / elect _ / write _ = _ as _ / cas _ _ -> 2 to _ as _ / read _ from _ lease as _ / ' +
      'expect read gives 2 as _ / expect _ is leader / wait until _ has a lease / clock _ 99% / loss _ B 1% / heartbeat _';
    const { script = [] } = (await compile(text.replaceAll('_', name))).scenario;
    const read = { type: 'clientRead', client: name, key: name, server: 1, mode: 'lease' };
    expect(script.map((step) => step.do)).toContainEqual(read);
  },
);

test('an expectation can be about one side of a comparison', async () => {
  const story =
    'servers 3 / compare client-sessions / elect S1 / write x = 1 nowait / wait until S2 has the entry / crash S1 / ' +
    'elect S2 / cas x 1 -> 2 as B / retry';
  const isOne = '{"type": "state", "server": 2, "key": "x", "value": "1"}';
  const right = `expect x = 2 on S2 with the rule / expect x = 1 on S2 without the rule / expect ${isOne} without the rule`;
  await expect(compile(`${story} / ${right}`)).resolves.toHaveProperty('scenario');
  await expect(compile(`${story} / expect x = 2 on S2 without the rule`)).rejects.toThrow(/"1".*client-sessions off/);
  await expect(compile(`${story} / expect ${isOne} with the rule`)).rejects.toThrow(/client-sessions on/);
});

/** The time between the last two actions of a text. */
async function pauseIn(text: string): Promise<number> {
  using cluster = await openCluster({ script: lines(`servers 3 / elect S1 / ${text} / crash S3`) });
  cluster.runScript();
  const [last, earlier] = cluster.lastEvents({ kinds: ['acted'], limit: 2 });
  return (last?.timeMs ?? 0) - (earlier?.timeMs ?? 0);
}

// The manual's table of pauses has these numbers. A request takes one round trip of 40 ms.
test.each<[text: string, usualMs: number, withoutGapMs: number]>([
  ['cut S1 S2 / wait 50ms', 80, 50],
  ['cut S1 S2 nowait', 1, 0],
  ['cut S1 S2 nowait / wait 15ms', 16, 15],
  ['cut S1 S2 nowait / wait 50ms', 80, 50],
  ['write x = 1 nowait / wait 15ms', 45, 15],
  ['write x = 1 nowait / > One. / > Two. / wait 5ms', 65, 5],
  ['read x', 70, 40],
  ['write x = 1', 200, 170],
  ['heartbeat S1', 280, 250],
  ['elect S2', 240, 210],
])('after %s, the next action follows in %d ms, or in %d ms with gap 0ms', async (text, usualMs, withoutGapMs) => {
  await expect(pauseIn(text)).resolves.toBe(usualMs);
  await expect(pauseIn(`gap 0ms / ${text}`)).resolves.toBe(withoutGapMs);
});

test('with gap 0ms, each caption is still a moment of its own', async () => {
  using cluster = await openCluster({ script: lines('gap 0ms / elect S1 / > One. / > Two. / crash S2 / > Three.') });
  expect(new Set(captionMoments(cluster).map(({ step }) => step)).size).toBe(3);
});

test.each<[commands: string, actions: string[], says: string]>([
  ['read x lease', ['clientRead'], 'lease'],
  ['append x += bar', ['clientAppend'], 'bar'],
  ['cas x 7 -> 2', ['clientCas'], 'was not 7'],
  ['delete x; sync', ['clientDelete', 'clientSync'], 'Delete x: confirmed'],
  ['retry; heartbeat S2; heartbeat S1', ['heartbeat'], 'S1 still leads'],
  [
    'isolate S1; write x = 2; wait until S1 has no lease; heal; retry',
    ['partition', 'clientWrite', 'heal', 'clientRetry'],
    'x = 2',
  ],
  [
    'crash S3; clock S2 S3 50%; clock S2 +1s; loss S1 S2 30%',
    ['crash', 'setClockRate', 'jumpClock', 'setLoss'],
    'S1 still leads',
  ],
  ['read x nowait; wait until read gives 1; crash S3', ['clientRead', 'crash'], 'Read x: 1'],
  ['wait until S2 commits 9; crash S1', [], 'did not happen'],
  ['timeout S2; crash S1', [], 'lease relies on it'],
])('a button carries out %s, and has a caption', async (commands, types, says) => {
  const script = lines(`${LED} / button "Go": ${commands}`);
  using authored = await openCluster({ script });
  authored.runScript();
  using cluster = await takeOver(authored);
  const moves = compileButtons(script)[0]?.(cluster) ?? [];
  expect(moves.flatMap(({ actions }) => actions.map(({ type }) => type))).toEqual(types);
  const last = moves.at(-1);
  const narration = last && narratePress(cluster, last, NAMES);
  expect(`${narration?.move} ${narration?.result}`).toContain(says);
});
