// A run that becomes a scenario happens again, bit for bit, with what was said about it.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MAX_LINES } from '../../engine/argument-checks.js';
import { Cluster, type Scenario } from '../../engine.js';
import { type AuthorMark, isTooLong } from '../author-marks.js';
import { BranchBook } from '../runs/branches.js';
import { UndoStack } from '../runs/undo-stack.js';
import { write } from './script-writer.js';

/** The scenario of what was done, without lines that only wait or speak: these are steps, too, and would shift all others. */
async function played({ script, ...rest }: Scenario, untilMs: number): Promise<Cluster> {
  const lines = script.filter((line) => line.do !== undefined);
  const cluster = await Cluster.fromScenario({ ...rest, script: lines });
  cluster.advanceTo(untilMs);
  return cluster;
}

test('what was done at moments between steps happens again event for event', async () => {
  const run = await Cluster.create({ servers: 5, seed: 11 });
  run.advance(400.5);
  run.crash(2);
  run.client('a').put('x', '1');
  run.advance(300.25);
  run.partition([
    [1, 2],
    [3, 4, 5],
  ]);
  run.advance(150.125);
  run.heal();
  run.restart(2);
  run.advance(200);
  const { scenario, endMs } = await write({ saved: run.save(), marks: [] });
  expect(scenario.script.map(({ atMs, do: action }) => `${atMs} ${action?.type ?? ''}`)).toEqual([
    '400.5 crash',
    '400.5 clientWrite',
    '700.75 partition',
    '850.875 heal',
    '850.875 restart',
    '1050.875 ',
  ]);
  const again = await played(scenario, endMs);
  expect(again.traceHash()).toBe(run.traceHash());
});

test('an action at the time of a step is placed after it, at most an instant later', async () => {
  const run = await Cluster.create({ servers: 3, seed: 4 });
  run.runUntil({ type: 'leader' });
  const { timeMs } = run.frame().header;
  const leader = run.frame().servers.find(({ role }) => role === 3)?.id ?? 0;
  run.propose(leader, 'x=1');
  run.crash(leader);
  run.advance(500);
  const { scenario, divergenceMs } = await write({ saved: run.save(), marks: [] });
  expect(scenario.script.map(({ atMs }) => atMs)).toEqual([timeMs + 0.001, timeMs + 0.001, expect.any(Number)]);
  const again = await Cluster.fromScenario(scenario);
  again.runScript();
  expect(again.failures()).toEqual([]);
  expect(divergenceMs).toBeNull();
});

test('a message is called by kind and link, so that the step can be read and survives a change', async () => {
  const run = await Cluster.create({ servers: 3, seed: 4 });
  run.runUntil({ type: 'message', kind: 'AppendEntries', atLeast: 2 });
  const [first] = run.messages().filter(({ kind }) => kind === 'AppendEntries');
  run.advance(0.5);
  run.drop(first?.id ?? 0);
  const { scenario } = await write({ saved: run.save(), marks: [] });
  const message = { kind: 'AppendEntries', from: first?.from, to: first?.to, pick: 'oldest' };
  expect(scenario.script[0]?.do).toEqual({ type: 'drop', message });
});

test('a course that was left is no part of it, nor what was said about it', async () => {
  const run = await Cluster.create({ servers: 3, seed: 4 });
  const marks: AuthorMark[] = [];
  const say = (en: string) => {
    const { branch, step, timeMs } = run.frame().header;
    marks.push({ branch, step, timeMs, caption: { en } });
  };
  run.advance(100.5);
  say('before');
  run.advance(200);
  const { step } = run.frame().header;
  run.crash(1);
  run.advance(100);
  say('left');
  run.seek(step);
  run.crash(2);
  run.advance(100.25);
  say('after');
  const { scenario } = await write({ saved: run.save(), marks });
  const told = scenario.script.map(({ do: action, caption }) => caption?.en ?? (action && JSON.stringify(action)));
  expect(told.slice(0, 3)).toEqual(['before', '{"type":"crash","server":2}', 'after']);
});

test('acting in an experiment keeps its script, and each of its lines happens when it did', async () => {
  const text = readFileSync(new URL('../../../../scenarios/split-brain.json', import.meta.url), 'utf8');
  const run = await Cluster.fromScenario(text);
  for (let i = 0; i < 60; i++) run.step();
  run.advance(0.3);
  run.act({ type: 'note', text: 'by hand' });
  run.runScript();
  const before = (JSON.parse(text) as Scenario).script.length;
  const { scenario } = await write({ saved: run.save(), marks: [] });
  expect(scenario.script.filter((line) => line.do?.type === 'note' && line.do.text === 'by hand')).toHaveLength(1);
  expect(scenario.script.length).toBeGreaterThan(before);
  const again = await Cluster.fromScenario(scenario);
  again.advanceTo(run.frame().header.timeMs);
  expect(again.problems()).toEqual([]);
  expect(again.traceHash()).toBe(run.traceHash());
});

test('an experiment in which nobody acted stays as it is', async () => {
  const text = readFileSync(new URL('../../../../scenarios/figure-8.json', import.meta.url), 'utf8');
  const run = await Cluster.fromScenario(text);
  run.runScript();
  expect((await write({ saved: run.save(), marks: [] })).scenario).toEqual(run.scenario());
});

test('what was said about one moment stands in the order of time, and before what was done there later on', async () => {
  const run = await Cluster.create({ servers: 3, seed: 4 });
  const mark = (timeMs: number, en: string): AuthorMark => ({ branch: 0, step: 0, timeMs, caption: { en } });
  run.advance(20);
  run.crash(1);
  const marks = [mark(30, 'second'), mark(5, 'first')];
  const { scenario } = await write({ saved: run.save(), marks });
  expect(scenario.script.slice(0, 3)).toEqual([
    { atMs: 5, caption: { en: 'first' } },
    { atMs: 20, caption: { en: 'second' } },
    { atMs: 20, do: { type: 'crash', server: 1 } },
  ]);
});

test('each of thousands of actions becomes one line, in order', async () => {
  const run = await Cluster.create({ servers: 3, seed: 1 });
  const texts = Array.from({ length: 4_001 }, (_, i) => `note ${i}`);
  for (const text of texts) run.act({ type: 'note', text });
  const { scenario } = await write({ saved: run.save(), marks: [] });
  expect(scenario.script.flatMap((line) => (line.do?.type === 'note' ? [line.do.text] : []))).toEqual(texts);
});

test('an action that was undone is not in the script', async () => {
  const run = await Cluster.create({ servers: 3, seed: 4 });
  const trail = new UndoStack();
  run.advance(20);
  trail.act(run, () => run.crash(1));
  run.advance(30);
  trail.act(run, () => run.crash(2));
  trail.undo(run, new BranchBook());
  const { scenario, endMs } = await write({ saved: run.save(), marks: [] });
  expect(scenario.script.flatMap(({ do: action }) => action ?? [])).toEqual([{ type: 'crash', server: 1 }]);
  expect(endMs).toBe(run.frame().header.timeMs);
});

test('a run is too long for a script by what leads to the shown branch, and not by what was left', async () => {
  const cluster = await Cluster.create({ servers: 1, seed: 1 });
  for (let i = 0; i <= MAX_LINES; i++) cluster.act({ type: 'note', text: 'again' });
  expect(isTooLong(cluster)).toBe(true);
  cluster.stepBack();
  cluster.fork();
  expect(isTooLong(cluster)).toBe(false);
});
