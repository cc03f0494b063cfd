// The clients that the page adds to a run are not named like its servers.

import { expect, onTestFinished, test } from 'vitest';
import { openCluster } from '../../testing/open-cluster.js';
import { Cluster } from '../engine.js';
import { idleClient } from './idle-client.js';
import { makeMove } from './play.js';

async function withTwoLeaders(servers: string, write = 'write x = 1'): Promise<Cluster> {
  const [first, second] = servers.split(' ');
  const cluster = await openCluster({
    script: `servers ${servers}\nelect ${first}\n${write}\nisolate ${first}\nelect ${second}`,
  });
  onTestFinished(() => cluster.dispose());
  cluster.runScript();
  return cluster;
}

const clientsOf = (cluster: Cluster, kind: 'write' | 'read') =>
  makeMove(cluster, { kind }).actions.map((action) => 'client' in action && action.client);

test.each([
  ['Oslo Rome Bern', ['B', 'A']],
  ['A B C', ['Y', 'X']],
  ['a b c', ['Y', 'X']],
  ['B C D', ['Y', 'A']],
  ['A B X Y Z', ['V', 'U']],
  ['A B Y V Z', ['B1', 'X']],
])('with the servers %s, a move sends its requests as %j', async (servers, clients) => {
  expect(clientsOf(await withTwoLeaders(servers), 'write')).toEqual(clients);
  expect(clientsOf(await withTwoLeaders(servers, ''), 'read')).toEqual(clients);
});

test('the Sandbox chooses other clients too', async () => {
  const cluster = await withTwoLeaders('A B C');
  expect([idleClient(cluster, 'put'), idleClient(cluster, 'get')]).toEqual(['X', 'Y']);
  cluster.client('X').put('x', '2');
  expect(idleClient(cluster, 'put')).toBe('Z');
});

test('a stored move keeps its client, even if a server has that name', async () => {
  const cluster = await withTwoLeaders('A B C');
  cluster.act({ type: 'clientWrite', client: 'A', key: 'x', value: '2', server: 1 });
  const opened = await Cluster.load(cluster.save());
  onTestFinished(() => opened.dispose());
  expect(opened.history().map(({ client }) => client)).toEqual(['X', 'A']);
});
