// Stories, and their captions as expected transcripts. After a change of wording, read the new transcript against the events.

import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { captionsOf, type Staging, stage, textsOf } from '../../../testing/staged-posts.js';

const STORIES: Record<string, Staging> = {
  'figure-8': {
    lines:
      'elect 1; replicate 2; crash 1; elect 5; replicate 5; crash 5; restart 1; elect 1; replicate 3; crash 1; restart 5; elect 5; restart 1; play 300',
  },
  'deposed-leader': { lines: 'isolate 2 3; newLeader; play 100; write 2; play 100; write; play 100; heal; play 300' },
  snapshot: {
    servers: 3,
    lines:
      'crash 3; play 50; write; play 50; write; play 50; write; play 50; write; play 100; snapshot 1 2; play 50; restart 3; play 300',
  },
  'dead-server': { servers: 3, lines: 'write; play 100; crash 3; play 200; voters 1 2 4; play 200; write; play 100' },
  'forced-recovery': {
    servers: 3,
    lines:
      'write; play 100; crash 1; crash 3; play 100; force 2; play 50; restart 2; play 500; write 2; play 100; restart 1; restart 3; play 800',
  },
  'wiped-majority': {
    servers: 3,
    lines: 'crash 3; write; play 100; wipe 1 2; play 50; restart 1; restart 2; newLeader; play 100',
  },
  'cut-link': { servers: 3, lines: 'cut 1 2; play 2000' },
};

test.for(Object.entries(STORIES))('the post of %s has its expected captions', async ([name, staging]) => {
  const run = await stage(staging);
  for (const language of ['en', 'zh'] as const) {
    const captions = await captionsOf(run, language);
    expect(captions.length).toBeLessThanOrEqual(12);
    const transcript = captions.map(({ step, text }) => `step ${step}: ${text}\n`).join('');
    await expect(transcript).toMatchFileSnapshot(`transcripts/${name}.${language}.txt`);
  }
});

test('a post tells a slow restore from its start to its end, and why another snapshot follows', async () => {
  const lines =
    'restoreTime 3 500; crash 3; write; play 100; snapshot 2; restart 3; play 200; write; write; play 100; keep 2 1; play 450';
  const texts = await textsOf({ servers: 3, lines });
  expect(texts.filter((text) => /restor|keeps/.test(text))).toEqual([
    'S3 now takes 500 ms to restore a snapshot.',
    'S3 starts to restore the snapshot, which covers the log up to entry 2.',
    'S2 takes a snapshot, but keeps entry 4. S3 needs entry 3 next, which S2 has discarded, so another snapshot must follow.',
    'S3 has restored the snapshot up to entry 2.',
    'S3 starts to restore the snapshot, which covers the log up to entry 4.',
    'S2 still leads in term 1, and reaches all three servers. S3 is still restoring a snapshot.',
  ]);
});

test('the captions of `add … at once` leave out its rule switches, and keep those of the author', async () => {
  const textOf = async (lines: string): Promise<string> => {
    using run = await openCluster({ script: `servers 3\nelect S1\n${lines}` });
    run.runScript();
    return (await captionsOf(run)).map(({ text }) => text).join(' ');
  };
  const atOnce = await textOf('add S4 at once');
  expect(atOnce).toContain('S4 becomes a voter');
  expect(atOnce).not.toContain('The rule');
  expect(await textOf('rule catch-up-before-vote off\nadd S4 at once')).toContain('is now off');
});
