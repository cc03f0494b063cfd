import { expect, test } from 'vitest';
import type { Scenario } from '../../../analysis/index.js';
import { asking, captioned, finished, idOf, inserted, moved, named, titled, without } from './draft.js';
import { layOut } from './layout-json.js';

const scenario: Scenario = {
  version: 1,
  id: 'free',
  title: { en: '3 servers' },
  cluster: { servers: 3, seed: 1 },
  script: [
    { atMs: 10, do: { type: 'timeout', server: 1 } },
    { afterMs: 20, do: { type: 'crash', server: 1 }, caption: { en: 'down' } },
    { afterMs: 30, do: { type: 'restart', server: 1 } },
    { atMs: 100 },
  ],
};
const TIMES = [10, 30, 60, 100];

test('a step that is taken away leaves the others where they were', () => {
  expect(without(scenario, 1, TIMES).script[1]).toEqual({ afterMs: 50, do: { type: 'restart', server: 1 } });
  expect(without(scenario, 0, TIMES).script[0]).toMatchObject({ afterMs: 30 });
  expect(without(scenario, 0, []).script[0]).toMatchObject({ afterMs: 20 });
});

test('a step changes places with its neighbour, and each happens when the other did', () => {
  const { script } = moved(scenario, 1, 1);
  expect(script.slice(1, 3)).toEqual([
    { afterMs: 20, do: { type: 'restart', server: 1 } },
    { afterMs: 30, do: { type: 'crash', server: 1 }, caption: { en: 'down' } },
  ]);
  expect(moved({ ...scenario, script }, 2, -1)).toEqual(scenario);
  for (const [at, by] of [
    [0, -1],
    [2, 1],
    [3, -1],
  ] as const) {
    expect(moved(scenario, at, by)).toBe(scenario);
  }
});

test('what is said at a moment stands between the steps around it, which happen when they did', () => {
  const { scenario: after, at } = inserted(scenario, 45.5, { caption: { en: 'now' } }, TIMES);
  expect(at).toBe(2);
  expect(after.script.slice(2, 4)).toEqual([
    { atMs: 45.5, caption: { en: 'now' } },
    { atMs: 60, do: { type: 'restart', server: 1 } },
  ]);
  expect(inserted(scenario, 5, { caption: { en: 'first' } }, TIMES).at).toBe(0);
});

test('what is said at the end takes the place of a line that only waits', () => {
  const { scenario: after, at } = inserted(scenario, 100, { expect: { type: 'converged' } }, TIMES);
  expect(after.script).toHaveLength(4);
  expect(after.script[at]).toEqual({ atMs: 100, expect: { type: 'converged' } });
});

test('without its caption a step stays, and a line that says nothing else goes', () => {
  expect(captioned(scenario, 1, null, TIMES).script[1]).toEqual({ afterMs: 20, do: { type: 'crash', server: 1 } });
  const { scenario: after } = inserted(scenario, 45, { caption: { en: 'now' } }, TIMES);
  expect(captioned(after, 2, null, [10, 30, 45, 60, 100]).script).toHaveLength(4);
});

test('a run gets a name of its own, which follows the title until somebody chooses another', () => {
  const mine = named(scenario, { en: 'My experiment', zh: '我的实验' });
  expect(mine.id).toBe('my-experiment');
  expect(titled(mine, { en: 'Who leads?' }).id).toBe('who-leads');
  expect(titled({ ...mine, id: 'chosen' }, { en: 'Who leads?' }).id).toBe('chosen');
  expect(named({ ...scenario, id: 'figure-8' }, { en: 'x' }).title).toEqual(scenario.title);
  expect(idOf('<img src=x>/../')).toBe('img-src-x');
  expect(idOf('!?')).toBe('scenario');
  expect(idOf('谁是领导者？')).toBe('谁是领导者');
});

test('given away, blanks are left out and one language stands in for the other', () => {
  const { scenario: blank } = inserted(scenario, 45, { caption: { en: ' ' } }, TIMES);
  expect(finished(blank).script).toHaveLength(4);
  const chinese = captioned(scenario, 1, { en: '', zh: '崩溃' }, TIMES);
  expect(finished(chinese).script[1]?.caption).toEqual({ en: '崩溃', zh: '崩溃' });
  expect(finished(asking(scenario, { en: '', zh: '' })).question).toBeUndefined();
  expect(finished({ ...scenario, title: { en: '' } }).title).toEqual({ en: 'free' });
  expect(finished(scenario)).toEqual(scenario);
  const keys = Object.keys(finished(asking(scenario, { en: 'Why?' })));
  expect(keys).toEqual(['version', 'id', 'title', 'question', 'cluster', 'script']);
});

test('given away, a line that only waits stays if the next one waits from there on', () => {
  const lines = (...script: Scenario['script']) => finished({ ...scenario, script }).script;
  const crash = { do: { type: 'crash', server: 1 } } as const;
  expect(lines({ atMs: 1_000 }, { afterMs: 100, ...crash })).toHaveLength(2);
  expect(lines({ atMs: 1_000 }, crash)).toHaveLength(2);
  expect(lines({ atMs: 1_000 }, { atMs: 1_100, ...crash })).toHaveLength(1);
});

test('the text of a scenario has a line for each step, and says the same', async () => {
  const text = layOut(scenario);
  expect(JSON.parse(text)).toEqual(scenario);
  expect(text.split('\n')).toContain('    { "atMs": 10, "do": { "type": "timeout", "server": 1 } },');
  expect(layOut({ a: [], b: {}, c: [1, [2]] })).toBe('{\n  "a": [],\n  "b": {},\n  "c": [1, [2]]\n}');
});
