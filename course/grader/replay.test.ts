import { existsSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import { INVARIANTS } from '../../www/src/engine/catalog/names.js';
import { describeAction } from './actions.js';
import { DEBUG_URL, loadProgram } from './javascript/load.js';
import { CODES, problem } from './problems.js';
import { record } from './record.js';
import { replay, replayToCall } from './replay.js';
import { examine } from './run.js';
import { attack, randomTrial } from './simulation/adversary.js';
import { Hash } from './simulation/random.js';
import { plantedBug } from './testing/bugs.js';
import { edited, solution } from './testing/sources.js';
import { calmTrial } from './tests.js';
import { checkTrial } from './trial.js';
import type { Trial } from './types.js';

const brief = (trial: Trial): Trial => ({ ...trial, endMs: 400 });

describe('the hash', () => {
  const hashOf = (...values: unknown[]) => {
    const hash = new Hash();
    for (const value of values) hash.add(value);
    return String(hash);
  };

  test('depends on the order and the bounds of its values', () => {
    expect(new Set([hashOf(1, 23), hashOf(12, 3), hashOf(23, 1), hashOf(123), hashOf()]).size).toBe(5);
    expect(hashOf(1, 23)).toMatch(/^[0-9a-f]{16}$/);
  });

  test('follows what the nodes do, and not the text of the source', () => {
    const trial = brief(calmTrial(2));
    const { hash } = replay(solution(2), trial);
    expect(replay(`// A comment.\n${solution(2)}`, trial).hash).toBe(hash);
    expect(replay(solution(2), { ...trial, seed: 2 }).hash).not.toBe(hash);
    expect(replay(solution(2), { ...trial, actions: [{ type: 'timeout', server: 2, atMs: 9 }] }).hash).not.toBe(hash);
  });

  test.each([1, 2, 3, 4] as const)('of an attack in stage %i is that of its recorded actions', (stage) => {
    for (const seed of [stage, stage + 5]) {
      const trial = { ...randomTrial(stage, seed), test: 'run', endMs: 2_000 };
      const { hash } = examine(loadProgram(solution(stage)), trial, { run: attack });
      expect(record(solution(stage), JSON.parse(JSON.stringify(trial)))).toMatchObject({ hash, failure: null });
      for (const action of trial.actions)
        expect(Object.values(describeAction(action)).join()).not.toContain('undefined');
    }
  });
});

describe('a recording', () => {
  type Event = { kind: string; cause?: number };
  const stepsOf = (run: string): { events?: Event[]; state?: { violations?: object } }[] => JSON.parse(run).steps;

  test('traces a commit back to the command', () => {
    const actions = [{ type: 'propose', server: 'leader', command: 'a', atMs: 350 } as const];
    const events = stepsOf(record(solution(2), { ...brief(calmTrial(2)), actions }).run).flatMap(
      (step) => step.events ?? [],
    );
    const chain = [];
    for (let event = events.find(({ kind }) => kind === 'commitAdvanced'); event; event = events[event.cause ?? -1])
      chain.push(event.kind);
    expect(chain).toEqual([
      'commitAdvanced',
      'delivered',
      'sent',
      'appendAccepted',
      'delivered',
      'sent',
      'entriesAppended',
      'acted',
    ]);
  });

  test('ends at the step of a failure, with its violation', () => {
    const { run, failure } = record(plantedBug('vote-not-saved'), calmTrial(3));
    expect(failure?.step).toBe(stepsOf(run).length - 1);
    expect(stepsOf(run).at(-1)?.state?.violations).toMatchObject({ 1: { invariant: 'I34' } });
  });

  test('keeps its steps when an action is appended', () => {
    const trial = brief(calmTrial(3));
    const earlier = stepsOf(record(solution(3), trial).run);
    const later = record(solution(3), {
      ...trial,
      endMs: 900,
      actions: [{ type: 'crash', server: 'leader', atMs: 400 }],
    });
    expect(stepsOf(later.run).slice(0, earlier.length)).toEqual(earlier);
  });

  test('has each line of the console at the step that wrote it', () => {
    const source = edited(solution(1), [
      ['startElection', "this.role = 'candidate';", "this.role = 'candidate'; console.log('hi');"],
    ]);
    const { logs, calls } = record(source, brief(calmTrial(1)));
    const { step, server } = calls.find(({ handler }) => handler === 'onTimer') ?? {};
    expect(logs[0]).toEqual({ step, server, text: 'hi' });
  });
});

describe('replayToCall', () => {
  /** Whether each call of onTimer up to the second of one server ran in the debuggable copy. */
  function copies(members: string, body: string): boolean[] {
    const source = `export default class { role = 'follower'; currentTerm = 0; votedFor = null; ${members}
      constructor(ctx) { this.ctx = ctx; ctx.setTimer('election', 100 * ctx.id ** 2); }
      onTimer() { ${body} this.ctx.setTimer('election', 100); Object.report(new Error().stack); } }`;
    const report = vi.fn();
    Object.assign(Object, { report });
    try {
      replayToCall(source, brief(calmTrial(1)), 4);
    } finally {
      Reflect.deleteProperty(Object, 'report');
    }
    return report.mock.calls.slice(-2).map(([stack]) => stack.includes(DEBUG_URL));
  }

  test('makes only that call in the debuggable copy', () => {
    expect(copies('', '')).toEqual([false, true]);
  });

  test('runs a node with private members in that copy from its start', () => {
    expect(copies('#count = 0;', 'this.#count++;')).toEqual([true, true]);
  });
});

test.each([
  [{ test: 'nothing' }, 'trial.test'],
  [{ servers: 1e6 }, 'trial.servers'],
  [{ endMs: Infinity }, 'trial.endMs'],
  [{ actions: [{ type: 'toString', atMs: 0 }] }, 'trial.actions[0].type'],
  [{ actions: [{ type: 'crash', server: 4, atMs: 0 }] }, 'trial.actions[0].server'],
  [{ actions: [{ type: 'heal', server: 1, atMs: 0 }] }, 'trial.actions[0].server'],
  [{ actions: [9, 8].map((atMs) => ({ type: 'heal', atMs })) }, 'trial.actions[1].atMs'],
])('a trial with %j is refused', (change, path) => {
  expect(() => checkTrial({ ...calmTrial(1), ...change })).toThrow(path);
});

test('every problem names a lesson and an invariant that exist', () => {
  const given: Record<string, unknown> = {
    expected: 'count',
    path: '',
    role: '',
    holders: [],
    timers: [],
    acknowledged: [],
  };
  const values = new Proxy(given, { get: (_, name: string) => given[name] ?? 1 });
  for (const code of CODES) {
    const { lesson, invariant } = problem(code, values as never);
    if (lesson) expect(existsSync(new URL(`../content/lessons/${lesson}.yaml`, import.meta.url)), lesson).toBe(true);
    if (invariant) expect(INVARIANTS.map(([id]) => id)).toContain(invariant);
  }
});
