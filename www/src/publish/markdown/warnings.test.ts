// Warnings about what a run does, and that their advice works. ` / ` separates lines.

import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { figureWarnings } from './warnings.js';

const warningsOf = (text: string) => figureWarnings({ source: text.replaceAll(' / ', '\n') });

const CUTS = 'elect S3 / cut S4 S1 / cut S4 S3 / cut S4 S5 / cut S5 S1 / cut S5 S2 / wait 3s / > S3 still leads.';
const BEHIND = 'servers 3 / elect S1 / isolate S1 / elect S2 / write x = 1 / snapshot S2 / heal nowait';
const AFTER_EMPTY_CHUNK = 'wait for InstallSnapshot to arrive / ';

test.each([
  [`${BEHIND} / @wait for InstallSnapshot`, /^line 8: .*has no data/, '', AFTER_EMPTY_CHUNK],
  [`${BEHIND} / @wait for InstallSnapshot to arrive`, /^line 8: .*has no data/, '', AFTER_EMPTY_CHUNK],
  [`version 5 / ${BEHIND} / @drop InstallSnapshot`, /^line 9: .*has no data/, '', AFTER_EMPTY_CHUNK],
  ['scenario figure-8 / allow crash write@', /^line 2: .*add "partition" to allow/, '', ' partition'],
  ['servers 3 / allow read / partition S1 | S2 / > Cut.@', /^line 2: .*"partition"/, '', ' / button "Heal": heal'],
  [
    `timeouts 150ms 300ms / compare pre-vote / @${CUTS}`,
    /^line 2: .*"rule vote-stickiness off"/,
    '',
    'rule vote-stickiness off / ',
  ],
  [
    `timeouts 150ms 300ms / compare / rule pre-vote on / @${CUTS}`,
    /^line 2: .*vote-stickiness/,
    '',
    'rule vote-stickiness on / ',
  ],
  ['elect S1 / timeout @', /^line 2: .*S1 is the leader/, 'S1', 'S2'],
  ['servers A B C / elect A / timeout B @', /^line 3: .*A is the leader/, 'A', 'C'],
  ['servers 3 / elect S1 / demote S2 / timeout @', /^line 4: .*S2 is not a voter/, 'S2', 'S3'],
])('%s gets a warning', async (text, warning, doubtful, corrected) => {
  await expect(warningsOf(text.replace('@', doubtful))).resolves.toEqual([expect.stringMatching(warning)]);
  await expect(warningsOf(text.replace('@', corrected))).resolves.toEqual([]);
});

test.each([
  'scenario figure-8 / allow crash',
  'allow write / elect S1 / partition S1 S2 / > A majority is left.',
  'servers 3 / allow crash write / elect S1 / crash S2 S3 / > The reader can restart them.',
  'servers 3 / compare pre-vote / elect S1 / write x = 1',
  'servers 3 / compare election-restriction / elect S1 / isolate S3 / write x = 1 / crash S1 / heal / timeout S3 / timeout S3 / timeout S3',
  '{ "cluster": { "servers": 3 } }',
])('%s gets none', async (text) => {
  await expect(warningsOf(text)).resolves.toEqual([]);
});

test('without vote-stickiness, only the side with pre-vote keeps its leader', async () => {
  const script = `timeouts 150ms 300ms / compare pre-vote / rule vote-stickiness off / ${CUTS}`.replaceAll(' / ', '\n');
  for (const rule of ['on', 'off']) {
    using run = await openCluster({ script, rule });
    run.runScript();
    expect(run.inspect(3).currentTerm === 1).toBe(rule === 'on');
  }
});

test('the attribute allow gets the warning of the line', async () => {
  await expect(figureWarnings({ scenario: 'figure-8', allow: '' })).resolves.toEqual([
    expect.stringContaining('"partition"'),
  ]);
});

test('allow in a file gets no warning, because the element reads it', async () => {
  const srcText = 'elect S1\nallow';
  await expect(figureWarnings({ src: 'a.raft' }, { srcText })).resolves.toEqual([]);
});
