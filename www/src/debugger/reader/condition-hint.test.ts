// When the hint is printed. e2e/debugger/conditions.spec.ts has a real debugger.

import { beforeEach, expect, test, vi } from 'vitest';
import { beginStep, endStep, noteRead } from './condition-hint.js';

const hints: string[] = [];
let clockMs = 0;

/** A debugged step, in which expressions read `names`. One with a dot before it is unknown. */
function step(names: string[], { ms = 1, isPlaying = false } = {}): void {
  beginStep();
  for (const name of names) noteRead(name.replace('.', ''), name.startsWith('.') ? { known: 1 } : undefined);
  clockMs += ms;
  endStep(() => isPlaying);
}

const endCall = () => Promise.resolve();
const PAUSE = { ms: 501 };

beforeEach(async () => {
  vi.spyOn(performance, 'now').mockImplementation(() => clockMs);
  vi.spyOn(console, 'info').mockImplementation((_, text) => hints.push(text));
  step(['self'], PAUSE);
  await endCall();
  hints.length = 0;
  return () => vi.restoreAllMocks();
});

test('10,000 tests of a condition give one hint, at the end of the first call', async () => {
  for (let calls = 0; calls < 10; calls++) {
    for (let steps = 0; steps < 1000; steps++) step(['self']);
    expect(hints).toHaveLength(Math.min(calls, 1));
    await endCall();
  }
  expect(hints).toEqual([expect.stringContaining('A field takes no ()')]);
});

test('an unknown name gives the hint at the end of its step, and later names of the call give no other', async () => {
  for (let calls = 0; calls < 2; calls++) {
    step(['self', '.first', '.last']);
    expect(hints).toEqual([expect.stringMatching(/has no `last`.*It has: known/)]);
    step(['term']);
    await endCall();
  }
  expect(hints).toHaveLength(1);
});

test('playback gives the hint after 100 steps', async () => {
  for (let steps = 0; steps < 100; steps++) {
    expect(hints).toEqual([]);
    step(steps === 3 ? ['self'] : [], { isPlaying: true });
    await endCall();
  }
  expect(hints).toHaveLength(1);
});

test('a call that pauses gives no hint, and neither does one that reads nothing', async () => {
  step(['self']);
  step(['self', '.hovered'], PAUSE);
  step(['self']);
  await endCall();
  noteRead('outside');
  step([]);
  await endCall();
  expect(hints).toEqual([]);
});

test('a slow step that reads nothing does not hide the hint', async () => {
  step([], PAUSE);
  step(['self']);
  await endCall();
  expect(hints).toHaveLength(1);
});

test('the hint returns after a pause, and when the names change', async () => {
  const counts = [];
  for (const names of [['self', 'term'], ['term', 'self'], ['self'], ['self', '.x'], ['self'], 'pause', ['self']]) {
    if (typeof names === 'string') step([], PAUSE);
    else step(names);
    await endCall();
    counts.push(hints.length);
  }
  expect(counts).toEqual([1, 1, 2, 3, 3, 3, 4]);
});
