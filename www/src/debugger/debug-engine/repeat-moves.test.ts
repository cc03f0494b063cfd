// Staging moves with breakpoints in Rust. e2e/debugger/debug-hits.spec.ts has the page and a real debugger.
// @module-tag basic

import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { attach } from '../../devtools.js';
import { Cluster, type ClusterConfig } from '../../engine.js';
import { Shadow } from './shadow.js';

const warnings: string[] = [];
beforeEach(() => {
  warnings.length = 0;
  vi.spyOn(console, 'info').mockImplementation(() => {});
  vi.spyOn(console, 'error').mockImplementation((text) => warnings.push(text));
  vi.spyOn(console, 'warn').mockImplementation((...parts) => warnings.push(parts.at(-1)));
  return () => vi.restoreAllMocks();
});

async function start(config: Partial<ClusterConfig> = {}) {
  const cluster = await Cluster.create({ servers: 3, seed: 4, ...config });
  onTestFinished(() => cluster.dispose());
  return { cluster, raft: attach(cluster), header: () => cluster.frame().header };
}

/** Collects the steps that the debug engine repeats. `onStep` stands for the console of a paused debugger. */
function watchRepeats(onStep: (step: number) => void = () => {}): number[] {
  const steps: number[] = [];
  const { repeat } = Shadow.prototype;
  vi.spyOn(Shadow.prototype, 'repeat').mockImplementation(function (this: Shadow, cluster, action, onReady) {
    const { step } = cluster.frame().header;
    steps.push(step);
    repeat.call(this, cluster, action, onReady);
    onStep(step);
  });
  return steps;
}

const range = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, i) => first + i);

test.for(['elect', 'splitVote'] as const)('%s repeats each step once, and changes nothing', async (name) => {
  const steps = watchRepeats();
  const results = [];
  for (const isDebugged of [false, true]) {
    const { cluster, raft, header } = await start();
    // The move forks the run, between two steps.
    cluster.advance(900);
    cluster.seekTime(20);
    const from = header().step;
    await raft.debugRun(isDebugged);
    raft.breakOn({ kind: 'becomeCandidate' });
    const events = name === 'elect' ? raft.elect(2) : raft.splitVote();
    expect(steps).toEqual(isDebugged ? range(from + 1, header().step) : []);
    expect(raft.breakpoints()).toMatchObject([{ hits: 0 }]);
    results.push([events, cluster.stateHash(), cluster.traceHash(), cluster.save(), { ...header() }]);
  }
  expect(results[1]).toEqual(results[0]);
  expect(warnings).toEqual([]);
});

test('pause() inside a move leaves the run at that step, and the next steps are the rest of the move', async () => {
  const plain = await start();
  plain.raft.elect(2);
  const end = plain.header().step;
  const { cluster, raft, header } = await start();
  const steps = watchRepeats((step) => step === 4 && raft.pause());
  await raft.debugRun();
  expect(raft.elect(2).at(-1)?.step).toBe(4);
  expect(header()).toMatchObject({ step: 4, headStep: end });
  raft.step(end - 4);
  expect([steps, cluster.traceHash()]).toEqual([range(1, end), plain.cluster.traceHash()]);
});

test('an action inside a move ends it on a new branch', async () => {
  const { raft, header } = await start();
  const steps = watchRepeats((step) => step === 4 && raft.crash(3));
  await raft.debugRun();
  raft.elect(2);
  expect([steps, header().step, header().branch]).toEqual([range(1, 4), 5, 1]);
});

test('after debugRun(false) inside a move, the move goes to its end without a stop', async () => {
  const { raft, header } = await start();
  const steps = watchRepeats((step) => step === 4 && raft.debugRun(false));
  await raft.debugRun();
  raft.elect(2);
  expect([steps, raft.leader(), header().step]).toEqual([range(1, 4), 2, header().headStep]);
});

test('a refused move leaves breakpoints on', async () => {
  const { raft } = await start();
  const steps = watchRepeats();
  await raft.debugRun();
  expect(() => raft.elect(9)).toThrow();
  raft.timeout(1);
  expect(steps).toEqual([1]);
});

test('the warning about long calls comes before the first step of a long move', async () => {
  const { raft, header } = await start({ servers: 25 });
  const seen: string[] = [];
  watchRepeats(() => {
    seen.push(...warnings);
    raft.pause();
  });
  await raft.debugRun();
  raft.splitVote();
  expect(header().headStep).toBeGreaterThan(200);
  expect(seen).toEqual([expect.stringContaining('raft.debugRun(false)')]);
});
