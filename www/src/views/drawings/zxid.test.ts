import { expect, onTestFinished, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { drawing, zxidFacts } from './zxid.js';

/** S3 is cut off after entry 1. Client a writes entry 2, and then a and b read at S3. */
async function lagging(sessionGuarantee: boolean) {
  const run = await Cluster.create({
    servers: 3,
    seed: 1,
    options: { electionTimeoutMs: [1_000, 30_000], heartbeatMs: 100 },
    network: { latencyMs: [10, 10] },
    rules: { sessionGuarantee },
  });
  onTestFinished(() => run.dispose());
  run.timeout(1);
  run.advance(300);
  run.partition([[1, 2], [3]]);
  run.client('a').put('x', '1');
  run.advance(50);
  for (const name of ['a', 'b']) run.client(name).get('x', { consistency: 'session', server: 3 });
  return run;
}

test('a read waits until the server has applied what its client has seen', async () => {
  const run = await lagging(true);
  expect(zxidFacts(run, {})).toMatchObject({
    server: 3,
    applied: 1,
    clients: [
      { client: 'a', seen: 2, read: 'waits' },
      { client: 'b', seen: 1, read: 'answered' },
    ],
  });
  expect(zxidFacts(run, { server: 1 })?.clients.map(({ read }) => read)).toEqual([null, null]);
  expect([1, 3].map((id) => drawing.pointer?.(run, { kind: 'server', id }))).toEqual([null, { server: 3 }]);
  run.heal();
  run.advance(300);
  expect(zxidFacts(run, { word: 'a' })).toMatchObject({ applied: 2, clients: [{ seen: 2, read: 'answered' }] });
});

test('without the check, a server that is behind answers anyway', async () => {
  const run = await lagging(false);
  expect(zxidFacts(run, { word: 'a' })).toMatchObject({ applied: 1, clients: [{ seen: 2, read: 'unchecked' }] });
  expect(zxidFacts(run, { word: 'nobody' })).toBeNull();
});
