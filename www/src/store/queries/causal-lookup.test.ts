// What made a server what it is, is found also when that was long ago.
// @module-tag basic

import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { findCausingEvent } from './causal-lookup.js';

test('the last change of each server is found, however much has happened since', async () => {
  const cluster = await Cluster.create({ servers: 5, seed: 3 });
  cluster.runUntil({ type: 'leader' });
  cluster.advance(500);
  const leader = cluster.frame().servers.find(({ role }) => role === 3)?.id ?? 0;
  const down = leader === 1 ? 2 : 1;
  cluster.crash(down);
  cluster.advance(100);
  const turns = () =>
    cluster.frame().servers.map(({ id }) => {
      const event = findCausingEvent(cluster, { kind: 'server', id }, cluster.markers({ commits: false }));
      return event === null ? null : cluster.events({ since: event, limit: 1 })[0];
    });
  const early = turns();
  expect(early[leader - 1]?.kind).toBe('becomeLeader');
  expect(early[down - 1]?.kind).toBe('crashed');
  expect(early.filter((event) => event?.kind === 'becomeFollower')).toHaveLength(3);
  cluster.advance(60_000);
  expect(cluster.frame().header.events).toBeGreaterThan(20_000);
  expect(turns()).toEqual(early);
});

test('the last change of a paused server is its pause', async () => {
  const cluster = await Cluster.create({ servers: 3, seed: 3 });
  cluster.runUntil({ type: 'leader' });
  cluster.advance(500);
  cluster.pause(2);
  cluster.advance(500);
  const asked = () => findCausingEvent(cluster, { kind: 'server', id: 2 }, cluster.markers({ commits: false })) ?? -1;
  expect(cluster.events({ since: asked(), limit: 1 })[0]?.data).toMatchObject({ type: 'pause', server: 2 });
  cluster.resume(2);
  expect(cluster.events({ since: asked(), limit: 1 })[0]?.kind).toMatch(/^become/);
});

test('the lookup of the engine finds the same events as a full scan', async () => {
  const cluster = await Cluster.create({ servers: 3, seed: 3 });
  cluster.advance(600);
  const all = cluster.events({ limit: 100_000 }).reverse();
  expect(cluster.lastEvents()).toEqual(all.slice(0, 1));
  expect(cluster.lastEvents({ since: 5, until: 8, limit: 9 }).map(({ id }) => id)).toEqual([7, 6, 5]);
  expect(cluster.lastEvents({ message: 4, limit: 9 })).toEqual(all.filter(({ message }) => message === 4));
  expect(cluster.lastEvents({ server: 2, kinds: ['sent'], limit: 3 })).toEqual(
    all.filter(({ server, kind }) => server === 2 && kind === 'sent').slice(0, 3),
  );
  expect(() => cluster.lastEvents({ limit: -1 })).toThrow(/query.limit/);
});
