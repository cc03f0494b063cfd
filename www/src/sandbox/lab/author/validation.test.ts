// The schema's mistakes, each with its path, its line and what it is; and every built-in scenario without any.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scanFolder } from '../../../../testing/scan.js';
import { Cluster } from '../../../engine.js';
import { MAX_SCENARIO } from './draft.js';
import { layOut } from './layout-json.js';
import { engineError, errorsIn, MAX_PROBLEMS } from './validation.js';

const SCENARIOS = new URL('../../../../../scenarios/', import.meta.url);

/** As `line path kind what`. */
function told(text: string): string[] {
  return errorsIn(text).map(({ line, path, wrong }) => {
    const { kind, ...rest } = wrong;
    const values = Object.values(rest).flat();
    return [line, path, kind, ...(values.length > 4 ? [...values.slice(0, 2), '…'] : values)].join(' ');
  });
}

test('each mistake is reported once, at its place, and for the alternative that was meant', async () => {
  const bad = {
    version: 6,
    id: 'x',
    title: { en: 'X', fr: 1 },
    cluster: { servers: 'a', seed: 1, options: { heartbeatMs: -5, foo: 1 }, rules: { nope: true } },
    script: [
      { do: { type: 'crash', server: 'x' } },
      { do: { type: 'crsh', server: 1 } },
      { when: { type: 'leader', server: 1.5 } },
      { do: { type: 'changeMembership', voters: [1], foo: 1 } },
      { do: { type: 'drop', message: { kind: 'Foo' } } },
      { when: { type: 'all', conditions: [{ type: 'role', server: 1, role: 'boss' }] } },
      { do: 5 },
      { atMs: 'x', caption: { zh: 'a' } },
      { do: { type: 'changeMembership' } },
    ],
  };
  expect(told(layOut(bad))).toEqual([
    '2 version oneOf 1 2 …',
    '4 title.fr unknown fr',
    '6 cluster.servers type integer string',
    '8 cluster.options.heartbeatMs least 0',
    '8 cluster.options.foo unknown foo',
    '9 cluster.rules.nope unknown nope',
    '12 script[0].do.server type integer string',
    '13 script[1].do.type oneOf "deliver" "drop" …',
    '14 script[2].when.server type integer string null number',
    '15 script[3].do.foo unknown foo',
    '16 script[4].do.message.kind oneOf "RequestVote" "RequestVoteReply" …',
    '17 script[5].when.conditions[0].role oneOf "follower" "preCandidate" "candidate" "leader"',
    '18 script[6].do type object number',
    '19 script[7].atMs type number string',
    '19 script[7].caption missing en',
    '20 script[8].do shape',
  ]);
});

test('any JSON syntax error is reported at its line', async () => {
  expect(told('{"a": 1,')).toEqual(['1  json']);
  expect(told('{\n"a" 1}')).toEqual(['2  json']);
  expect(told('')).toEqual(['1  json']);
  expect(told('{} x')).toEqual(['1  json']);
  expect(told('{"a":\n\n tru}')).toEqual(['3  json']);
  expect(told('{"a": "\u0001"}')).toEqual(['1  json']);
});

test('comments and trailing commas are not errors, and keep the lines of the errors after them', () => {
  const text =
    '// A draft\n{"version": 2, "id": "x", "title": {"en": "a // b"}, /* three */\n"cluster": {"servers": "3",},}';
  expect(told(text)).toEqual(['3 cluster.servers type integer string']);
});

test('a document that is no scenario is reported with what it lacks', async () => {
  expect(told('{"traceEvents": []}')).toEqual([
    '1  missing version',
    '1  missing id',
    '1  missing title',
    '1  missing cluster',
    '1 traceEvents unknown traceEvents',
  ]);
  for (const text of ['null', '5', '[]', '"x"', 'true']) expect(told(text), text).toHaveLength(1);
  const keys = '{"__proto__": 1, "constructor": 2, "a/b~c%20": 3}';
  expect(told(keys).slice(4)).toEqual([
    '1 __proto__ unknown __proto__',
    '1 constructor unknown constructor',
    '1 a/b~c%20 unknown a/b~c%20',
  ]);
});

test('of very many mistakes the first ones are reported, and a text that is too long is not read', async () => {
  const script = Array.from({ length: 200 }, () => ({ do: 5 }));
  expect(errorsIn(JSON.stringify({ script }))).toHaveLength(MAX_PROBLEMS);
  const [one, ...more] = errorsIn(' '.repeat(MAX_SCENARIO + 1));
  expect(one?.wrong).toEqual({ kind: 'tooLarge', bytes: MAX_SCENARIO + 1, max: MAX_SCENARIO });
  expect(more).toEqual([]);
});

test('an error that only the engine finds is reported at the path that it names', async () => {
  const text = layOut({
    version: 1,
    id: 'x',
    title: { en: 'X' },
    cluster: { servers: 3, seed: 1 },
    script: [
      { atMs: 1, do: { type: 'heal' } },
      { atMs: 2, do: { type: 'crash', server: 9 } },
    ],
  });
  expect(told(text)).toEqual([]);
  const error = await Cluster.fromScenario(text).catch((error: unknown) => error);
  const { path, line, from, to, wrong } = engineError(error, text);
  expect([path, line, text.slice(from, to)]).toEqual(['script[1].do.server', 8, '"server"']);
  expect(wrong).toMatchObject({ kind: 'engine', failure: { message: 'there is no server 9; they are 1 to 3' } });
});

test('every built-in scenario is free of mistakes', async () => {
  for (const file of scanFolder(SCENARIOS)) {
    expect([file, told(readFileSync(new URL(file, SCENARIOS), 'utf8'))]).toEqual([file, []]);
  }
});
