// Play, Pause, Next, Back and seeks in a random order, with frames in between.

import { expect, test } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { openCluster } from '../../../testing/open-cluster.js';
import { en } from '../../i18n/en/index.js';
import { isPlayingIn, type Phase } from '../../scenario/presentation/phase.js';
import { endOf } from '../../scenario/presentation/story.js';
import { COMMANDS } from '../commands/handlers.js';
import { LiveStore } from '../live/live-store.js';
import { NO_MARKUP } from '../page-services.js';
import { Store } from '../store.js';

const SCRIPT = 'servers 3; elect S1; > One.; crash S1; elect S2; > Two.; write x = 1; > Three.'.replaceAll('; ', '\n');
const FIGURE = { show: 'ring caption', controls: true, compare: false, isLesson: false, start: null, end: null };
const FRAME_MS = 50;
const PRESSES = 300;

test.for([false, true])('with loop %s, each phase agrees with the playback and the place', async (loop) => {
  let [now, frame]: [number, (() => void) | undefined] = [0, undefined];
  const scheduler = {
    now: () => now,
    request(callback: () => void) {
      frame = callback;
      return 1;
    },
    cancel: () => (frame = undefined),
  };
  const markup = { ...NO_MARKUP, figure: () => ({ ...FIGURE, loop }) };
  const store = new Store(en, { scheduler, markup, notify() {}, announce() {} }, { speed: 0.04 });
  store.loader.createLiveStore(LiveStore);
  store.open(await openCluster({ script: SCRIPT }));
  const { story, storyPlayer, playback } = store;
  if (!story || !storyPlayer || !playback) throw new Error('a script has a story');

  const seen = new Set<Phase>();
  function check(): void {
    const { phase, timeMs: at } = storyPlayer ?? expect.unreachable();
    const isAtStop = story?.stops.some((stop) => stop.at === at);
    seen.add(phase);
    expect(isPlayingIn(phase), phase).toBe(store.player?.playing);
    if (phase === 'resting' || phase === 'leading') expect(isAtStop || at === story?.knots.at(-1)?.at).toBe(true);
    if (phase === 'held') expect(isAtStop).toBe(false);
    if (phase === 'previewing') expect(seen.size).toBe(1);
  }

  const random = new Random(1);
  const anyCaption = () => random.between(1, story.stops.length);
  const presses = [
    () => COMMANDS.togglePlay(store, undefined),
    () => COMMANDS.togglePlay(store, undefined),
    () => COMMANDS.moment(store, String(anyCaption())),
    () => COMMANDS.seekStory(store, (endOf(story).at * random.between(0, 100)) / 100),
    () => playback.playTo(anyCaption()) && storyPlayer.arriveWithin(random.between(1, 80)),
  ];
  check();
  for (let i = 0; i < PRESSES; i++) {
    random.pick(presses)();
    check();
    for (let frames = random.pick([0, 1, 10, 60]); frames > 0 && frame; frames--) {
      const tick: () => void = frame;
      [now, frame] = [now + FRAME_MS, undefined];
      tick();
      check();
    }
  }
  expect([...seen].sort()).toEqual(['acting', 'held', 'leading', 'paused', 'previewing', 'resting']);
  expect(store.state.fatal).toBeNull();
  store.dispose();
});
