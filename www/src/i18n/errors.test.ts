// Errors in Chinese: every code has words, what is known of a message is translated, and no number gets lost.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as is from '../engine/arguments.js';
import { RaftError } from '../engine/error.js';
import { CODES, chineseError } from './zh/errors.js';

const ROOT = new URL('../../../', import.meta.url);
const SRC = new URL('../', import.meta.url);
const CHINESE = /\p{Script=Han}/u;

test('every code of the engine has words', () => {
  const source = readFileSync(new URL('raft-sim/src/base/error.rs', ROOT), 'utf8');
  const list = /pub enum ErrorCode \{[\s\S]*?\n\}/.exec(source)?.[0] ?? '';
  const codes = [...list.matchAll(/^ {4}(\w)(\w*),/gm)].map(([, head = '', tail = '']) => head.toLowerCase() + tail);
  expect(codes.length).toBeGreaterThan(15);
  expect(codes.filter((code) => !CHINESE.test(CODES[code] ?? ''))).toEqual([]);
});

test.each([
  ['serverCrashed', 'S3 is crashed; restart it first', 'S3 已宕机，请先重启'],
  ['unknownServer', 'there is no server 9; they are 1 to 5', '节点 9 不存在，有效编号为 1 到 5'],
  ['badLink', 'this link is damaged: it may have been cut off when it was copied', '链接已损坏：复制时可能被截断'],
  ['invalidScenario', 'script[2].do: a new mistake', '场景无效：script[2].do: a new mistake'],
  ['invalidScenario', 'rule must be on or off, got "maybe"', 'rule 须为 on 或 off，而不是 "maybe"'],
  ['unknownScenario', 'there is no scenario "x"', '场景 "x" 不存在'],
  [
    'unknownScenario',
    'there is no scenario "figure8"; did you mean "figure-8"?',
    '场景 "figure8" 不存在；是否想写 "figure-8"？',
  ],
  ['unknownScenario', 'figure-8 has no variant "x"; it has: a, b', 'figure-8 没有变体 "x"，可用的变体：a、b'],
  ['unknownScenario', 'figure-8 has no variant "x"; it has: none', 'figure-8 没有任何变体，无法打开 "x"'],
  ['loadFailed', 'run.json could not be loaded: 404', '无法加载 run.json：服务器返回 404'],
  [
    'panic',
    'the engine of this cluster has failed, which is a bug in raft-playground (RuntimeError: unreachable)',
    '引擎异常终止，这是 raft-playground 的 bug（RuntimeError: unreachable）',
  ],
  ['somethingNew', 'as it is', 'as it is'],
  ['', 'line 3: S2 is crashed; restart it first', '第 3 行：S2 已宕机，请先重启'],
  ['', 'line 4: what the line waits for did not come true in time', '第 4 行：等待条件成立超时'],
  ['', 'the script is not over after line 7', '第 7 行之后脚本仍未结束'],
  ['', 'I1 is not broken without the rule', '关闭规则后并未违反 I1'],
])('%s: %s', (code, message, said) => {
  expect(chineseError({ code, message })).toBe(said);
});

/** What a check says of a value, in Chinese. */
function refusal(check: is.Check<unknown>, value: unknown): string {
  try {
    check(value, 'x');
  } catch (error) {
    if (error instanceof RaftError) return chineseError(error);
  }
  throw new Error('it was not refused');
}

test('what an argument must be is said in Chinese, with all numbers and names', () => {
  expect(refusal(is.integer(1, 25), 99)).toBe('x 须为 1 到 25 的整数，而不是 99');
  expect(refusal(is.integer(0, 7), 'y, got z')).toBe('x 须为 0 到 7 的整数，而不是 "y, got z"');
  expect(refusal(is.longText(3), 'long')).toBe('x 须为不超过 3 个字符的字符串，而不是 "long"');
  expect(refusal(is.oneOf('a', 'b'), 'c')).toBe('x 须为以下之一：a、b，而不是 "c"');
  expect(refusal(is.pair(is.integer(0)), [2, 1])).toBe('x 的第一个数不能大于第二个');
  expect(refusal(is.object({ a: is.boolean }, 'a'), {})).toBe('x.a 是必填项');
  expect(refusal(is.object({ a: is.boolean }), { b: 1 })).toBe('x.b 是未知字段（可用字段：a）');
});

test('every error that is thrown in a page has a sentence in Chinese', () => {
  const files = readdirSync(SRC, { recursive: true, encoding: 'utf8' });
  const own = files.filter(
    (file) => /^(workshop|(engine|state|shell|panels)\/.*)\.ts$/.test(file) && !/\.test\./.test(file),
  );
  const sources = own.map((file) => readFileSync(new URL(file, SRC), 'utf8'));
  const thrown = sources.flatMap((source) => [
    ...source.matchAll(/new RaftError\(\s*'(\w+)',\s*(?:`([^`]+)`|'([^']+)')/g),
  ]);
  expect(thrown.length).toBeGreaterThan(20);
  const english = thrown
    // What a bug says is for whoever mends it.
    .filter(([, code]) => code !== 'internal')
    .map(([, code = '', template, plain = '']) => {
      const message = (template ?? plain).replace(/\$\{([^}]+)\}/g, (_, what) => (what.includes('JSON') ? '"X"' : '7'));
      return chineseError({ code, message });
    })
    .filter((said) => !CHINESE.test(said) || /[a-z]+ [a-z]+ [a-z]+/.test(said));
  expect(english).toEqual([]);
});

/** What the engine may say of a document or of an action that a page gives it. */
const SPOKEN = [
  'base/document',
  'model/action/membership',
  'model/action/mod',
  'model/action/read',
  'model/action/validate',
  'model/client_config',
  'model/config',
  'model/design',
  'model/rules',
  'parts/client/clients',
  'parts/client/manual',
  'parts/network/links',
  'scenario/condition/mod',
  'scenario/condition/read',
  'scenario/design_support',
  'scenario/expected_violation',
  'scenario/mod',
  'timeline/mod',
  'timeline/recording',
  'timeline/replay',
  'world/baseline/act',
];

/** The sentences of a Rust source that become errors, with something in each gap. */
function sentences(path: string): string[] {
  const source = readFileSync(new URL(`raft-sim/src/${path}.rs`, ROOT), 'utf8').split('#[cfg(test)]')[0] ?? '';
  const made = /(?:\binvalid\(|out_of_range\(|SimError::new\(|let message = )(?:(?!\n\})[^;"]|"(?:[^"\\]|\\.)*")*/g;
  return [...source.matchAll(made)].flatMap(([statement]) =>
    [...statement.matchAll(/"((?:[^"\\]|\\.)*)"/g)]
      .map(([, text = '']) => text.replace(/\\\n\s*/g, '').replace(/\{\w*:\?\}/g, '"x"'))
      .filter((text) => / /.test(text) && !/\{(wanted|needed|why|error)\}|cannot do this: \{\}/.test(text))
      // A suggestion at the end of a message is translated separately.
      .map((text) => text.replace(/(?<=[}"a-z])\{(hint)?\}$/, '').replace(/\{[^}]*\}/g, '7')),
  );
}

test('what the engine says of a document is said in Chinese', () => {
  const all = SPOKEN.flatMap(sentences);
  expect(all.length).toBeGreaterThan(60);
  const english = all.filter((message) => /[a-z]+ [a-z]+ [a-z]+/.test(chineseError({ code: 'x', message })));
  expect(english).toEqual([]);
});

test('why another design than Raft cannot do something is said in Chinese', () => {
  const source = readFileSync(new URL('raft-sim/src/scenario/design_support.rs', ROOT), 'utf8');
  const reasons = [...source.matchAll(/(?:=>|=> \{|&str =)\s*"([^"]+ [^"]+)"/g)];
  expect(reasons.length).toBeGreaterThan(12);
  const said = reasons.map(([, why]) => chineseError({ code: 'x', message: `the design 7 cannot do this: ${why}` }));
  expect(said.filter((text) => /[a-z]+ [a-z]+ [a-z]+/.test(text))).toEqual([]);
});

test.each([
  [
    'cluster.servers: a whole number from 0 to 255 is needed here, not "five"',
    'cluster.servers：这里需要0 到 255 的整数，而不是 "five"',
  ],
  ['script[2].do: unknown field; known here: type, server', 'script[2].do：未知字段；这里已知：type、server'],
  ['do.type: there is no action "crush"; did you mean "crash"?', 'do.type：没有动作 "crush"；是否想写 "crash"？'],
  ['the design quorum cannot do this: it has no log', '设计 quorum 做不到：它没有日志'],
  [
    "this is not JSON: Expected ',' or '}' after property value in JSON at position 12 (line 3 column 4)",
    '这不是 JSON：第 3 行第 4 列有错',
  ],
  ['this is not JSON: Unexpected end of JSON input', '这不是 JSON：它在中途结束'],
  [
    'this is not JSON: JSON.parse: unexpected character at line 1 column 1 of the JSON data',
    '这不是 JSON：第 1 行第 1 列有错',
  ],
  ['run.json could not be loaded: Failed to fetch', '无法加载 run.json：网络不通，或地址不对'],
])('%s', (message, said) => {
  expect(chineseError({ code: 'invalidScenario', message })).toBe(said);
});
