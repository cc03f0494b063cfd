// @module-tag basic

import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { endOf, momentAt, placeOf } from '../../scenario/presentation/story.js';
import { MAX_SPAN } from './pacing.js';
import { pacedRun, runAhead } from './run-ahead.js';
import { StoryPlayer } from './story-player.js';

const FIGURE = { show: 'ring', controls: true, compare: false, loop: false, isLesson: false, start: null, end: null };

async function played(isPlaying = () => true) {
  const cluster = await Cluster.fromScenario(
    JSON.stringify({
      version: 2,
      id: 'story',
      title: 'A story',
      cluster: { servers: 3, seed: 4 },
      script: [
        { when: { type: 'leader' }, caption: 'one' },
        { caption: 'two, at the same time' },
        { afterMs: 9000, do: { type: 'clientWrite', client: 'a', key: 'x', value: '1' } },
        { when: { type: 'operation', client: 'a', outcome: 'ok' }, caption: 'three' },
      ],
    }),
  );
  const story = runAhead(cluster, FIGURE);
  if (!story) throw new Error('a script has a story');
  const run = pacedRun(cluster);
  return {
    cluster,
    story,
    run,
    player: new StoryPlayer(run, run, { story: () => story, isPlaying, loops: () => false, restAt: () => 5 }),
  };
}

test('playback rests at every caption in order, and ends exactly at the end', async () => {
  const { story, run, player } = await played();
  const shown = new Map<number | undefined, number>();
  for (let frames = 0; player.nextTimeMs >= 0 && frames < 10_000; frames++) {
    player.advanceTo(player.timeMs + 0.7, 32);
    const number = momentAt(story, run)?.number;
    shown.set(number, (shown.get(number) ?? 0) + 1);
  }
  expect([...shown.keys()]).toEqual([undefined, 1, 2, 3]);
  expect(shown.get(1)).toBeGreaterThan(5 / 0.7);
  expect([run.step, run.timeMs]).toEqual([endOf(story).step, endOf(story).timeMs]);
});

test('nine idle seconds take less of the axis than the write that follows them', async () => {
  const { story } = await played();
  const [, two, three] = story.stops;
  if (!two || !three) throw new Error('there are three captions');
  const idleEnd = story.knots.find(({ timeMs }) => timeMs >= two.timeMs + 9000);
  const idleStart = story.knots.findLast(({ timeMs }) => timeMs < two.timeMs + 500);
  expect(three.at - two.at).toBeLessThanOrEqual(MAX_SPAN);
  expect((idleEnd?.at ?? 0) - (idleStart?.at ?? 0)).toBeLessThan(three.at - (idleEnd?.at ?? 0));
});

test('a place on the axis shows the same state from either side', async () => {
  const { cluster, story, run, player } = await played();
  const places = Array.from({ length: 41 }, (_, i) => (endOf(story).at * i) / 40);
  const visit = (at: number) => {
    player.show(at);
    expect(placeOf(story, run)).toBeLessThanOrEqual(at + 0.01);
    return cluster.stateHash();
  };
  expect(places.toReversed().map(visit).toReversed()).toEqual(places.map(visit));
});

test('playback acts up to a caption, rests there, and leads to the next at the end of that rest', async () => {
  const { story, player } = await played();
  const { at } = story.stops[0] ?? expect.unreachable();
  player.cue();
  expect(player.phase).toBe('acting');
  while (player.timeMs < at) player.advanceTo(at, 32);
  const duringRest = Array.from({ length: 5 }, () => {
    const { phase } = player;
    player.advanceTo(at + 1, 32);
    return phase;
  });
  expect(duringRest).toEqual(['resting', 'resting', 'resting', 'resting', 'leading']);
  expect(player.timeMs).toBe(at);
});

test('playback that has reached its destination leads to no caption', async () => {
  const { story, player } = await played();
  const { at } = story.stops[0] ?? expect.unreachable();
  player.cue();
  player.stopAt(at);
  while (player.timeMs < at) player.advanceTo(at, 32);
  expect(player.phase).toBe('resting');
});

test.for(['show', 'cue', 'begin', 'stepOnce'] as const)('%s ends a hold', async (method) => {
  const { player } = await played(() => false);
  expect(player.phase).toBe('previewing');
  player.begin();
  player.show(1);
  player.hold();
  expect(player.phase).toBe('held');
  player[method](1);
  expect(player.phase).toBe('paused');
});
