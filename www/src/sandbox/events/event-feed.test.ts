import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { EventFeed } from './event-feed.js';

const DEFAULT = { messages: false, details: false };

test('heartbeats do not push the election out of the list, and are listed on request', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 1 });
  cluster.advance(3_000);
  const kinds = (messages: boolean) =>
    new EventFeed().latest(cluster, { ...DEFAULT, messages }, false).map(({ kind }) => kind);
  expect(kinds(false)).toContain('becomeLeader');
  expect(kinds(false)).not.toContain('delivered');
  expect(new Set(kinds(true))).toEqual(new Set(['delivered']));
});

test('a client call is listed once, and playback lists the same events as a fresh search', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 1 });
  const feed = new EventFeed();
  cluster.runUntil({ type: 'leader' });
  feed.latest(cluster, DEFAULT, true);
  const { step } = cluster.frame().header;
  cluster.client('a').put('x', '1');
  cluster.advance(200);
  const events = feed.latest(cluster, DEFAULT, true);
  expect(events.filter(({ text }) => text.startsWith('client a writes x = 1'))).toHaveLength(1);
  expect(events).toEqual(new EventFeed().latest(cluster, DEFAULT, false));
  cluster.seek(step);
  expect(feed.latest(cluster, DEFAULT, true)).toEqual(new EventFeed().latest(cluster, DEFAULT, false));
});

test('the switch to a snapshot is listed in its place, and other changes of progress are details', async () => {
  using cluster = await Cluster.create({ servers: 3, spares: 1, seed: 1 });
  const leader = cluster.waitFor(() => cluster.leader());
  cluster.waitFor(cluster.submit('x=1'));
  cluster.snapshot(leader);
  cluster.waitFor(cluster.submit({ addLearner: 4 }));
  const listed = (details: boolean) => new EventFeed().latest(cluster, { ...DEFAULT, details }, false);
  const progress = listed(false).filter(({ kind }) => kind === 'progressChanged');
  expect(progress).toMatchObject([{ data: { follower: 4, state: 'snapshot' } }]);
  const ids = listed(false).map(({ id }) => id);
  expect(ids).toEqual(ids.toSorted((a, b) => b - a));
  expect(listed(true).filter(({ id }) => id === progress[0]?.id)).toHaveLength(1);
});
