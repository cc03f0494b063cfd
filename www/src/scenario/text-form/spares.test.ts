import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { RaftError } from '../../engine.js';
import { chineseError } from '../../i18n/zh/errors.js';
import { suggest } from './completion.js';
import { optionsIn } from './options.js';

const lines = (text: string): string => text.replaceAll(' / ', '\n');

test.each([
  ['servers 5', 5, 0],
  ['spares 0', 5, 0],
  ['spares 4', 5, 4],
  ['spares 20', 5, 20],
  ['Spares ２ / servers A B C', 3, 2],
  ['servers 3 / spares 2 / elect S1 / add S4', 3, 3],
  ['servers 3 / spares 2 / elect S1 / button "Add": add S4', 3, 3],
  ['spares 1 / logs 1 1 | 1 | 1', 3, 1],
])('%j has %i servers and %i spares', async (text, servers, spares) => {
  const cluster = await openCluster({ script: lines(text) });
  expect(cluster.experiment.cluster.servers).toBe(servers);
  expect(cluster.frame().servers).toHaveLength(servers + spares);
  expect(cluster.runScript()).toBe(true);
  expect(cluster.failures()).toEqual([]);
});

test('a text from src or load() has its spares', async () => {
  const cluster = await openCluster({ text: 'servers 3\nspares 2' });
  expect(cluster.experiment.cluster).toMatchObject({ servers: 3, spares: 2 });
});

test('the attribute spares adds nothing to a text', async () => {
  const cluster = await openCluster({ script: 'servers 3', spares: 2 });
  expect(cluster.frame().servers).toHaveLength(3);
});

test('the line is no action, so it does not change where given logs start', () => {
  const text = 'logs 1 1 | 1 | 1 / > The logs';
  expect(optionsIn(lines(`spares 1 / ${text}`))).toEqual(optionsIn(lines(text)));
});

test.each([
  ['servers 3 / spares many', {}, 'line 2: "many" is not a whole number from 0 to 24'],
  ['servers 3 / spares', {}, 'line 2: the line is incomplete (example: spares 4)'],
  ['spares 0 / spares 2', {}, 'line 2: "spares" is set twice'],
  ['seed 1 / spares 21', {}, 'line 2: a cluster has at most 25 servers, spares included, and this text already has 5'],
  ['servers 3 / spares 22 / add S4', {}, 'and this text already has 4'],
  ['servers 3 / spares 2', { servers: 3, scenario: 'figure-8' }, 'line 2: "spares" cannot add servers'],
  ['scenario figure-8 / spares 2', {}, 'line 2: "spares" cannot add servers'],
])('%j with %j is an error of its line', async (text, source, message) => {
  const error = await openCluster({ script: lines(text), ...source }).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(RaftError);
  expect(error.message).toContain(message);
  expect(error.details).toMatchObject({ line: 2 });
  expect(chineseError(error)).toMatch(/^第 2 行：.*\p{Script=Han}/u);
});

test.each([
  ['spa', 'spares'],
  ['controls f', 'full'],
])('the editor completes %j', (line, label) => {
  expect(suggest(line, line).options).toMatchObject([{ label }]);
});

test('a change starts from the members of the leader that it asks, not from an earlier change that was lost', async () => {
  const cluster = await openCluster({
    script: lines('servers 3 / elect S1 / isolate S1 / remove S3 / elect S2 / remove S1'),
  });
  expect(cluster.runScript()).toBe(true);
  expect(cluster.inspect(2).configuration.voters).toEqual([2, 3]);
});
