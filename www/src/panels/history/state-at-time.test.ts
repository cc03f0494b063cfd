// What the servers held at any moment: that of the engine at that moment, while the run that is shown stays where it is.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Cluster } from '../../engine.js';
import { holdingsOf } from './past.js';
import { Hindsight } from './state-at-time.js';
import type { Recalled } from './values.js';

let cluster: Cluster;
let answered = (): void => {};
let hindsight: Hindsight;
beforeEach(async () => {
  hindsight = new Hindsight(() => answered());
  cluster = await Cluster.create({ servers: 3, seed: 1, load: { clients: 3, thinkMs: 5, keys: 2 } });
  cluster.advance(1_500);
});
afterEach(() => {
  hindsight.dispose();
  cluster.dispose();
});

/** Asks until the answer is that of the moment. */
async function recall(timeMs: number): Promise<Recalled | null> {
  for (;;) {
    const next = new Promise<void>((resolve) => {
      answered = resolve;
    });
    const told = hindsight.at(cluster, timeMs);
    if (told && !told.isStale) return told;
    await next;
  }
}

function truth(timeMs: number) {
  const { step } = cluster.frame().header;
  cluster.seekTime(timeMs);
  const holdings = holdingsOf(cluster);
  cluster.seek(step);
  return holdings;
}

test('any moment, in any order, is told as the engine has it, and the run does not move', async () => {
  const { step } = cluster.frame().header;
  for (const timeMs of [1_400, 200, 900, 900.5, 0, 1_500]) {
    const told = await recall(timeMs);
    expect(cluster.frame().header.step).toBe(step);
    expect(told?.holdings).toEqual(truth(timeMs));
  }
  expect((await recall(1_400))?.holdings.keys.length).toBe(2);
});

test('a run that has gone on, and another branch, are told as they are', async () => {
  await recall(1_000);
  cluster.advance(1_000);
  expect((await recall(2_400))?.holdings).toEqual(truth(2_400));
  cluster.seekTime(500);
  cluster.client('me').put('mine', 'yes');
  cluster.advance(500);
  // Nothing of the branch before is shown meanwhile.
  expect(hindsight.at(cluster, 900)).toBe(null);
  const told = await recall(900);
  expect(told?.holdings).toEqual(truth(900));
  expect(told?.holdings.keys.map(({ key }) => key)).toContain('mine');
});

test('where a worker is refused only after it was started, the page does it', async () => {
  const started = vi.fn();
  class Refused {
    onerror: (event: Event) => void = () => {};
    postMessage() {
      started();
      queueMicrotask(() => this.onerror(new Event('error')));
    }
    terminate() {}
  }
  vi.stubGlobal('origin', new URL(import.meta.url).origin);
  vi.stubGlobal('Worker', Refused);
  try {
    hindsight = new Hindsight(() => answered());
    expect((await recall(700))?.holdings).toEqual(truth(700));
    expect(started).toHaveBeenCalledOnce();
  } finally {
    vi.unstubAllGlobals();
  }
});

test('nothing is told of what has not happened yet', () => {
  expect(hindsight.at(cluster, 1_501)).toBe(null);
});

test('whoever is behind has an older value, whoever is down or no member has none', async () => {
  const small = await Cluster.create({ servers: 3, spares: 1, seed: 1 });
  small.runUntil({ type: 'leader' });
  const leader = small.frame().servers.find(({ role }) => role === 3)?.id ?? 0;
  const [late = 0, down = 0] = [1, 2, 3].filter((id) => id !== leader);
  small.client('a').put('x', 'old');
  small.advance(300);
  small.partition([[leader, down], [late]]);
  small.client('a').put('x', 'new');
  small.advance(300);
  expect(holdingsOf(small).keys).toEqual([
    {
      key: 'x',
      held: [
        { value: 'new', servers: [leader, down].sort() },
        { value: 'old', servers: [late] },
      ],
    },
  ]);
  small.crash(down);
  expect(holdingsOf(small).servers).toEqual([leader, late].sort());
  small.crash(leader);
  small.crash(late);
  expect(holdingsOf(small)).toEqual({ servers: [], keys: [] });
  small.dispose();
});
