// What a figure shows beside a caption stays true as its story goes on. `; ` separates lines.

import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { openPost } from '../support/baked-post.js';
import { useSite } from '../support/harness.js';

const site = useSite();

async function open(text: string) {
  const page = await openPost(site, text.replaceAll('; ', '\n'), 680);
  return page.locator('raft-playground');
}

const REFUSAL = 'servers 5; rest 1; elect S1; isolate S3; write x = 1; crash S1; heal; timeout S3';

test.for([
  ['vote:S3>S2', 'S2', 0],
  ['vote:S3>S2', 'vote:S3>S2', 1],
  ['copies:S2#2', 'S2', 1],
] as const)('between captions that highlight %s and %s, there are %i drawings', async ([first, second, count]) => {
  const figure = await open(
    `${REFUSAL}; highlight ${first}; > One.; crash S3; elect S2; wait 1s; highlight ${second}; > Two.`,
  );
  const drawing = figure.locator('.drawing:visible');
  await drawing.waitFor();
  await figure.evaluate((node: RaftPlayground) => node.goTo('1500ms'));
  await figure.getByText('Earlier').waitFor();
  await expect.poll(() => drawing.count()).toBe(count);
  await figure.evaluate((node: RaftPlayground) => node.goTo(1));
  await expect.poll(() => drawing.count()).toBe(1);
});

test('the drawing of a request in flight stays for its answer', async () => {
  const figure = await open(`${REFUSAL} nowait; wait for RequestVote; highlight vote:S3>S2; > One.; wait 1s`);
  await figure.locator('.drawing:visible').waitFor();
  await figure.evaluate((node: RaftPlayground) => node.goTo('1200ms'));
  await figure.getByText('Earlier').waitFor();
  await expect.poll(() => figure.locator('.drawing:visible').textContent()).toContain('Refused');
});

test.for([
  ['crash S3', 'crash'],
  ['crash S2 S3', 'restart'],
  ['crash S1 S2 S3', 'restart'],
  ['add S4 as learner; crash S3 S4', 'crash'],
  ['add S4; crash S3 S4', 'restart'],
])('after "%s", the hint is to %s a server', async ([actions, verb]) => {
  const figure = await open(`servers 3; allow crash; elect S1; ${actions}; > End.`);
  await expect.poll(() => figure.getByText('Tap a server').textContent()).toBe(`Tap a server to ${verb} it.`);
});
