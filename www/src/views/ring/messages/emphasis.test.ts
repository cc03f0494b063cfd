import { expect, test } from 'vitest';
import { KIND_NAMES } from '../../../analysis/index.js';
import { Cluster } from '../../../engine.js';
import { en } from '../../../i18n/en/index.js';
import { layOut } from '../geometry/geometry.js';
import { emphasize } from './emphasis.js';

const geometry = layOut({ width: 680, height: 400, groups: [[1, 2, 3, 4, 5]], hasFooter: false });

/** Every message takes 10 ms. S1 leads, and its next heartbeat is far off. */
async function start() {
  const run = await Cluster.create({
    servers: 5,
    seed: 1,
    network: { latencyMs: [10, 10] },
    options: { electionTimeoutMs: [5_000, 9_000], heartbeatMs: 1_000 },
  });
  run.timeout(1);
  run.advance(200);
  const emphasisOf = emphasize(en);
  function looks(): string[] {
    const { header, messages } = run.frame();
    return messages.slice(0, header.messages).map((message) => {
      const emphasis = emphasisOf(run)(message, geometry, (text) => text.length);
      return `${KIND_NAMES[message.kind]}: ${emphasis?.classes ?? 'plain'}`;
    });
  }
  return { run, looks };
}

test('an entry travels in the colour of its term, and has no mark for being uncommitted', async () => {
  const { run, looks } = await start();
  run.client('A').put('x', '1');
  run.advance(5);
  expect(looks()).toEqual(Array(4).fill('AppendEntries: cell term-1'));
  run.advance(10);
  expect(looks()).toEqual(Array(4).fill('AppendEntriesReply: plain'));
  run.dispose();
});

test.each([1, 2])('the replies that confirm a read at S%i are not routine, unlike other replies', async (server) => {
  const { run, looks } = await start();
  run.client('A').get('x', { server });
  run.advance(server === 1 ? 15 : 25);
  expect(looks()).toEqual(Array(4).fill('AppendEntriesReply: plain'));
  run.advance(100);
  run.heartbeat(1);
  run.advance(15);
  expect(looks()).toEqual(Array(4).fill('AppendEntriesReply: routine'));
  run.dispose();
});
