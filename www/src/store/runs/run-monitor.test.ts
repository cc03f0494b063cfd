// What is said aloud of a run: elections, commits and violations; and where it stops.
// @module-tag basic

import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { Cluster } from '../../engine.js';
import { en } from '../../i18n/en/index.js';
import { Announcer } from '../../shell/announcer.js';
import { RunMonitor } from './run-monitor.js';

afterEach(() => void vi.useRealTimers());

test('the latest election, commit and violation are announced', async () => {
  const run = await Cluster.create({ servers: 3, seed: 4, rules: { majority: false } });
  vi.useFakeTimers();
  const region = { textContent: '' };
  const announcer = new Announcer(region as HTMLElement);
  const watcher = new RunMonitor(run, () => en, { notify() {}, announce: (kind, text) => announcer.say(kind, text) });
  const said = () => {
    watcher.look();
    vi.runAllTimers();
    return region.textContent;
  };
  run.runUntil({ type: 'leader' });
  const leader = run.frame().servers.find(({ role }) => role === 3);
  expect(said()).toContain(`Server ${leader?.id} became leader in term ${leader?.term}.`);
  run.propose(leader?.id ?? 0, 'x=1');
  run.runUntil({ type: 'committed', index: 2 });
  expect(said()).toContain('Entry 2 is committed.');
  run.runUntil({ type: 'violation' });
  expect(said()).toContain('is violated.');
});

const watch = (run: Cluster) => new RunMonitor(run, () => en, { notify() {}, announce() {} });

test('a scenario stops at its end once, also if the user has stepped there', async () => {
  const file = new URL('../../../../scenarios/split-brain.json', import.meta.url);
  const run = await Cluster.fromScenario(readFileSync(file, 'utf8'));
  run.runScript();
  expect(watch(run).reasonToStop()).toBe(en.ended);
  const watcher = watch(run);
  watcher.allowMore();
  run.step();
  expect(watcher.reasonToStop()).toBeNull();
});

test('a run stops at a new violation, not at a known one', async () => {
  const run = await Cluster.create({ servers: 4, seed: 1, rules: { majority: false } });
  run.partition([
    [1, 2],
    [3, 4],
  ]);
  const count = () => run.frame().header.violations;
  const next = (known: number) => {
    for (let i = 0; i < 20_000 && count() <= known; i++) {
      if (i % 50 === 0) for (const { id, role } of run.frame().servers) if (role === 3) run.propose(id, `x=${id}`);
      run.step();
    }
    return run.violations().at(-1)?.step;
  };
  next(0);
  const watcher = watch(run);
  watcher.look();
  const step = next(count());
  run.advance(50);
  expect(watcher.reasonToStop()).toBe('');
  expect(run.frame().header.step).toBe(step);
});
