// Goal: the events of the current branch are read incrementally, none twice, none missing, and going back forgets nothing.

import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { EventFeed } from './feed.js';

function position(cluster: Cluster) {
  const { events: count, servers } = cluster.frame().header;
  const branch = cluster.branches().find(({ current }) => current);
  return { count, servers, branch, markers: cluster.markers({ commits: false }) };
}

const followAll = (feed: EventFeed, cluster: Cluster) => feed.follow(cluster, position(cluster));

test('a long run is read in order', async () => {
  const cluster = await Cluster.create({ servers: 3, seed: 1 });
  cluster.advance(6_000);
  const feed = new EventFeed();
  followAll(feed, cluster);
  expect(feed.history.events.map(({ id }) => id)).toEqual([...Array(cluster.frame().header.events).keys()]);
  cluster.advance(200);
  followAll(feed, cluster);
  expect(feed.history.events).toHaveLength(cluster.frame().header.events);
});

test('who goes back still sees what came of it; who acts there starts from what both branches share', async () => {
  const cluster = await Cluster.create({ servers: 3, seed: 1 });
  cluster.advance(1_000);
  const feed = new EventFeed();
  followAll(feed, cluster);
  const all = feed.history.events.length;
  cluster.seek(10);
  followAll(feed, cluster);
  expect(feed.history.events).toHaveLength(all);
  cluster.crash(1);
  followAll(feed, cluster);
  expect(feed.history.events).toEqual(cluster.events({ limit: 100_000 }));
  expect(feed.history.events.length).toBeLessThan(all);
  cluster.switchBranch(0);
  followAll(feed, cluster);
  expect(feed.history.events).toEqual(cluster.events({ limit: 100_000 }));
});

test('a branch of a branch shows nothing of what followed the fork', async () => {
  const cluster = await Cluster.create({ servers: 3, seed: 1, load: { requestsPerSecond: 100 } });
  cluster.advance(3_000);
  const feed = new EventFeed();
  followAll(feed, cluster);
  cluster.stepBack(200);
  cluster.crash(1);
  followAll(feed, cluster);
  cluster.advance(100);
  cluster.fork();
  followAll(feed, cluster);
  expect(feed.history.events).toEqual(cluster.events({ limit: 100_000 }));
});

test('another cluster is another feed', async () => {
  const feed = new EventFeed();
  for (const seed of [1, 2]) {
    const cluster = await Cluster.create({ servers: 3, seed });
    cluster.advance(500);
    followAll(feed, cluster);
    expect(feed.history.events).toEqual(cluster.events({ limit: 100_000 }));
  }
});

test('a run that is too long for a picture keeps its latest part', () => {
  const feed = new EventFeed();
  const source = {
    events: ({ since, limit }: { since: number; limit: number }) =>
      Array.from({ length: limit }, (_, i) => ({
        id: since + i,
        step: since + i,
        timeMs: since + i,
        server: 1,
        kind: 'applied' as const,
        data: { index: 1 },
        cause: since + i - 1,
        message: null,
        term: null,
        index: null,
        text: '',
        section: null,
        level: 'detail' as const,
      })),
  };
  const follow = (count: number) => {
    feed.follow(source, { count, servers: 3, branch: undefined, markers: [] });
  };
  follow(50_000);
  expect(feed.history.firstId).toBeGreaterThan(0);
  expect(feed.history.events.at(-1)?.id).toBe(49_999);
  follow(51_000);
  expect(feed.history.events.at(-1)?.id).toBe(50_999);
  expect(feed.history.events.length).toBeLessThanOrEqual(20_000);
  follow(100);
  expect(feed.history.firstId).toBe(0);
});

test('of a long run without its beginning the diagram still knows who leads, who is down and what is cut', async () => {
  const cluster = await Cluster.create({ servers: 5, seed: 1 });
  cluster.runUntil({ type: 'leader' });
  const leader = cluster.frame().servers.find(({ role }) => role === 3)?.id ?? 0;
  const [down, apart, paused] = [1, 2, 3, 4, 5].filter((id) => id !== leader) as [number, number, number];
  cluster.crash(down);
  cluster.cut(leader, apart);
  cluster.pause(paused);
  const watched = new EventFeed();
  const late = new EventFeed();
  while (watched.history.firstId === 0) {
    cluster.advance(5_000);
    followAll(watched, cluster);
  }
  followAll(late, cluster);
  for (const { history } of [watched, late]) {
    expect(history.firstId).toBeGreaterThan(1_000);
    for (const { id, role, status, term } of cluster.frame().servers) {
      const post = history.stretches.get(id)?.at(-1);
      expect({ id, role: post?.role, status: post?.status }).toEqual({ id, role, status });
      if (status === 0) expect(post?.term).toBe(term);
    }
    expect(history.cuts.at(-1)?.label).toBe(`S${Math.min(leader, apart)} ✕ S${Math.max(leader, apart)}`);
  }
});
