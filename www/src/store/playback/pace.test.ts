// How long a figure's actions and rests take, in frames of a stepped clock.

import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { en } from '../../i18n/en/index.js';
import type { FigureOptions } from '../../scenario/presentation/figure.js';
import { slowdownBefore } from '../../scenario/presentation/pace.js';
import { LiveStore } from '../live/live-store.js';
import { NO_MARKUP } from '../page-services.js';
import { Store } from '../store.js';
import { SURFACES, type SurfaceName } from '../surface.js';
import { readingMs } from './story-player.js';

const FRAME_MS = 10;
const SPEED = 0.04;
const ARRIVES = 'The request reaches S2, which stores the new entry.';
/** The action of the third caption takes half a second at the even pace, as the flight of one message does. */
const flight = (second = 'S1 sends it.', extra = '') =>
  `servers 2; elect S1; > S1 leads.; write x = 1 nowait; wait 1ms; > ${second}; wait 20ms; ${extra}> ${ARRIVES}; wait 200ms; > Done.`;

interface Setting {
  script?: string;
  surface?: SurfaceName;
  figure?: Partial<FigureOptions>;
  /** Starts playback from the second caption. */
  start?: (store: Store) => void;
}

/** The real time of the third caption's action and rest. */
async function measure({ script = flight(), surface = 'post', figure, start = (store) => store.play() }: Setting) {
  let [now, frame]: [number, (() => void) | undefined] = [0, undefined];
  const scheduler = {
    now: () => now,
    request(callback: () => void) {
      frame = callback;
      return 1;
    },
    cancel: () => (frame = undefined),
  };
  const options = { show: 'ring caption', controls: true, compare: false, loop: false, isLesson: false, ...figure };
  const markup = {
    ...NO_MARKUP,
    figure: () => ({ ...options, start: null, end: null }),
    surface: () => SURFACES[surface],
  };
  const store = new Store(en, { scheduler, markup, notify() {}, announce() {} }, { speed: SPEED });
  store.loader.createLiveStore(LiveStore);
  store.open(await openCluster({ script: script.replaceAll('; ', '\n') }));
  const [, from, to] = store.story?.stops ?? [];
  const player = store.storyPlayer;
  if (!from || !to || !player) throw new Error('the story has four captions');
  player.show(from.at);
  start(store);
  const spent = { action: 0, rest: 0, usualAction: (to.at - from.at) / SPEED };
  while (frame && player.timeMs <= to.at) {
    spent[player.timeMs < to.at ? 'action' : 'rest'] += FRAME_MS;
    const tick = frame as () => void;
    [now, frame] = [now + FRAME_MS, undefined];
    tick();
  }
  store.dispose();
  return spent;
}

const near = (ms: number) =>
  expect.toSatisfy((value: number) => Math.abs(value - ms) <= 3 * FRAME_MS, `about ${ms} ms`);

test('in Play, a lone flight takes more than a second, and its rest is shorter by as much', async () => {
  const { action, rest, usualAction } = await measure({});
  expect([usualAction, action, action + rest]).toEqual([near(500), near(1_250), near(500 + readingMs(ARRIVES))]);
});

test('a rest keeps half of its length', async () => {
  const { rest } = await measure({ script: flight().replace(ARRIVES, 'Stored.') });
  expect(rest).toEqual(near(readingMs('Stored.') / 2));
});

test.for([
  ['a highlight', flight(undefined, 'highlight S2; ')],
  ['a question before it', flight('Will it arrive?')],
])('a caption with %s keeps its whole rest', async ([, script = '']) => {
  await expect(measure({ script })).resolves.toMatchObject({ action: near(1_250), rest: near(readingMs(ARRIVES)) });
});

test.for<[string, Setting]>([
  ["an author's speed", { figure: { hasSpeed: true } }],
  ['a lesson', { surface: 'lesson', figure: { isLesson: true } }],
  ['the first page', { surface: 'firstPage' }],
])('%s keeps the even pace', async ([, setting]) => {
  await expect(measure(setting)).resolves.toMatchObject({ action: near(500), rest: near(readingMs(ARRIVES)) });
});

test('a figure that shows no caption is not slowed', async () => {
  await expect(measure({ figure: { show: 'ring' } })).resolves.toMatchObject({ action: near(500) });
});

test('playTo keeps the even pace, and Next is slowed', async () => {
  const playTo = (store: Store) => store.playback?.playTo(3);
  const next = (store: Store) => playTo(store) && store.storyPlayer?.arriveWithin(2_000 * SPEED);
  await expect(measure({ start: playTo })).resolves.toMatchObject({ action: near(500) });
  await expect(measure({ start: next })).resolves.toMatchObject({ action: near(1_250) });
});

test.for([
  [16, 2.5],
  [32, 2.5],
  [50, 1.6],
  [80, 1],
  [180, 1],
] as const)('an action of %i units plays %f times slower', ([length, slowdown]) => {
  const stops = [{ at: 10 }, { at: 10 + length }];
  expect(slowdownBefore({ stops } as never, 10 + length)).toBe(slowdown);
});
