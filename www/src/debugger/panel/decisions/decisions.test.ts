// The decisions that Debug this offers at a caption, and what it says about the first.

import { expect, test } from 'vitest';
import { openCluster } from '../../../../testing/open-cluster.js';
import { explainStep } from '../../../analysis/algorithm/explain.js';
import { loadStrings, withPanelWords } from '../../../i18n/index.js';
import { displayOf, withDisplay } from '../../../scenario/presentation/display.js';
import type { Moment } from '../../../scenario/presentation/story.js';
import { captionMoments } from '../../../store/playback/run-ahead.js';
import { decisionsOf } from '../moment.js';
import { labelOf, whyNoLine } from './wording.js';

async function wordingIn(language: string) {
  const t = await withPanelWords(await loadStrings(language));
  return { t, words: await t.algorithm() };
}
const [en, zh] = await Promise.all([wordingIn('en'), wordingIn('zh')]);

const open = (text: string) => openCluster({ script: text.replaceAll('; ', '\n') });

/** The decisions of the last caption. */
async function decisionsAt(text: string) {
  using cluster = await open(text);
  const [last, previous] = captionMoments(cluster).reverse();
  const decisions = decisionsOf(cluster, last as Moment, previous);
  const { first, all } = decisions;
  expect(all.map((one) => labelOf(zh, one)).join()).not.toMatch(/undefined|null/);
  return { first, labels: all.map((one) => labelOf(en, one)), whyNoLine: whyNoLine(en, first, decisions) };
}

const WRITTEN = 'servers 3; leases; elect S1; write x = old; > Written.';
const DEPOSED = `${WRITTEN}; isolate S1; elect S2; write x = new; > Deposed.`;
const LAGGING = `${WRITTEN}; write x = new nowait; delay AppendEntries to S3 250ms; wait until S1 commits 3; > Lagging.`;
const RETRIED = 'write x = 1 nowait; wait until S2 has the entry; crash S1; elect S2; > Lost.; retry; read x; > S2.';

test.for([
  [`${WRITTEN}; read x lease; > a`, 'S1 answers a read from its lease', 'readLease'],
  [`${WRITTEN}; read x; > a`, 'S1 confirms a read', 'confirmReads'],
  [`${DEPOSED}; read x from S1 as B; > a`, 'S1 holds a read for a majority', 'confirmReads'],
  [`${DEPOSED}; read x from S1 lease as B; > a`, 'S1 has no lease for a read', 'readLease'],
  [`${LAGGING}; read x from S3 as B nowait; > a`, 'S3 asks for the read index', 'forwardRead'],
  [
    `${LAGGING}; read x from S3 as B nowait; deliver ReadIndexReply; > S3`,
    'S3 holds a read for entry 3',
    'readApplied',
  ],
  [
    `${LAGGING}; read x from S3 as B nowait; wait until read gives new; > a`,
    'S3 answers a waiting read',
    'readApplied',
  ],
  ['servers 5; timeout S4 nowait; > S4 times out and starts an election', 'S4 starts an election', 'preVote'],
  [`${DEPOSED}; heal; > S1 steps down`, 'S1 steps down in term 2', 'higherTerm'],
  [`${WRITTEN}; write x = 2; > S3 gets it`, 'S3 stores entry 3', 'appendNew'],
  ['servers A B C; elect A; write x = 2; > B gets it', 'S2 stores entry 2', 'appendNew'],
] as const)('%s stops where %s', async ([text, label, place]) => {
  const { first, labels, whyNoLine } = await decisionsAt(text);
  expect([labels[0], first?.applied.place, whyNoLine]).toEqual([label, place, undefined]);
});

test.for([
  [`${WRITTEN}; isolate S1; wait until S1 has no lease; > a`, 'S1 reaches the end of its lease (at '],
  [`${WRITTEN}; read x from S2 local; > a`, 'S2 answers a local read'],
  [`${LAGGING}; read x from S3 session nowait; > a`, 'S3 holds a session read for entry 3'],
  [`servers 3; elect S1; ${RETRIED}`, 'S2 skips a duplicate (entry 4 repeats serial number 1)'],
  [`servers 3; rule client-sessions off; elect S1; ${RETRIED}`, 'S2 executes a duplicate'],
] as const)('%s says that %s, and that this has no line', async ([text, start]) => {
  const { whyNoLine } = await decisionsAt(text);
  expect(whyNoLine).toContain(start);
  expect(whyNoLine).toContain('has no line in raft-core');
});

test.for([
  ['consistency-check', 'consistencyCheck', 'does not check prevLogTerm'],
  ['election-restriction', 'voteLog', 'does not check the candidate’s log'],
  ['commit-current-term-only', 'commitOwnTerm', 'does not check the entry’s term'],
  ['majority', 'commitMajority', 'commits without needing a majority'],
  ['pre-vote', 'preVote', 'skips the pre-vote'],
  ['persist-vote', 'persistVote', 'keeps its vote in memory only'],
] as const)('with the rule %s off, no decision claims that %s was applied', async ([name, rule, action]) => {
  using cluster = await open(`servers 3; rule ${name} off; elect S1; write x = 1`);
  cluster.runScript();
  const labels = Array.from({ length: cluster.frame().header.step }, (_, i) => explainStep(cluster, i + 1)).flatMap(
    (explanation) =>
      explanation.applied
        .filter((one) => one.rule === rule && one.outcome === 'off')
        .map((applied) => labelOf(en, { explanation, applied })),
  );
  expect(new Set(labels.map((label) => label.replace(/^S\d /, '')))).toEqual(new Set([action]));
});

test('a caption after thousands of steps lists each rule and server once, from the first step on', async () => {
  const { labels } = await decisionsAt('servers 9; elect S4; write x = 1; write x = 2; wait 8s; > a');
  expect(labels).toEqual([...new Set(labels)]);
  expect(labels).toEqual(
    expect.arrayContaining(['S4 starts an election', 'S2 grants its vote', 'S4 sends heartbeats']),
  );
  expect(labels.filter((label) => label.includes('commits'))).toEqual(['S4 commits entry 3']);
});

test('the panel confirms no majority for a lease read, and a subject that release 0.4.0 stored for it still leads there', async () => {
  using cluster = await open(`${WRITTEN}; read x; read x lease; write x = 2; > a`);
  const last = captionMoments(cluster).at(-1) as Moment;
  const step = cluster.lastEvents({ kinds: ['readsConfirmed'] })[0]?.step ?? 0;
  expect(explainStep(cluster, step).applied.map(({ rule }) => rule)).toEqual(['readLease']);
  withDisplay(cluster, { ...displayOf(cluster), captions: [{ ...last, subject: `S1-readIndex-step${step}` }] });
  expect(decisionsOf(cluster, { ...last, number: 1 }, undefined).first).toMatchObject({
    explanation: { step },
    applied: { rule: 'readLease' },
  });
});
