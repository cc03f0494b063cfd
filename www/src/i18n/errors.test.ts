// Errors in Chinese. The type check requires a template for every reason; these tests follow real errors to their text.

import { expect, test } from 'vitest';
import * as is from '../engine/arguments.js';
import { failureOf } from '../engine/error.js';
import { withoutPlace } from '../engine/failure.js';
import { Cluster, RaftError } from '../engine.js';
import { compileText, parse } from '../scenario/text-form/index.js';
import { scenarioJson } from '../store/sources/scenarios.js';
import { Workshop } from '../workshop.js';
import { chineseError } from './zh/errors.js';
import { REASONS } from './zh/reasons.js';

const scenario = (...script: object[]) =>
  JSON.stringify({ version: 1, id: 'x', title: { en: 'x' }, cluster: { servers: 3, seed: 1 }, script });
const acting = (action: object) => async () => (await Cluster.create({ servers: 3, seed: 1 })).act(action as never);

async function failure(call: () => unknown) {
  try {
    await call();
  } catch (error) {
    return failureOf(error);
  }
  throw new Error('it was not refused');
}

test('every template is Chinese', () => {
  expect(Object.values(REASONS).filter((text) => !/\p{Script=Han}/u.test(text))).toEqual([]);
});

test.each<[string, () => unknown]>([
  ['节点 9 不存在，有效编号为 1 到 3', acting({ type: 'crash', server: 9 })],
  ['action.type：操作 "crush" 不存在；是否想写 "crash"？', acting({ type: 'crush' })],
  ['action.colour：未知字段，可用的字段：type、server', acting({ type: 'pause', server: 1, colour: 'red' })],
  ['S1 不是 Leader，也不知道谁是 Leader', acting({ type: 'propose', server: 1, command: 'x=1' })],
  ['script[0].do.server：缺少这个字段', () => Cluster.fromScenario(scenario({ do: { type: 'crash' } }))],
  ['这不是合法的 JSON：第 1 行第 5 列有错（EOF while parsing a value）', () => Cluster.fromScenario('{"a":')],
  ['链接已损坏：复制时可能被截断', () => Cluster.fromLink('#v1:AAAA')],
  ['场景 "figure8" 不存在；是否想写 "figure-8"？', () => scenarioJson('figure8')],
  ['第 1 行：没有 "crsh" 这条命令；是否想写 "crash"？', () => parse('crsh S1')],
  ['第 2 行：S1 已宕机，请先重启', () => compileText(parse('crash S1\ntimeout S1'))],
  [
    '第 1 行：:process：进程 0 完成了一个它没有发起的操作',
    () => Workshop.shared().check('{:process 0, :type :ok, :f :read, :value 1}'),
  ],
])('%s', async (said, call) => {
  expect(chineseError({ ...(await failure(call)), message: '' })).toBe(said);
});

test('the failures of a script have their lines and reasons', async () => {
  const cluster = await Cluster.fromScenario(scenario({ atMs: 1, do: { type: 'restart', server: 2 } }));
  cluster.runScript();
  expect(cluster.problems()).toEqual(['line 1: S2 is not crashed']);
  expect(cluster.failures().map(chineseError)).toEqual(['第 1 行：S2 未宕机']);
  expect(cluster.failures().map(withoutPlace)).toMatchObject([{ message: 'S2 is not crashed' }]);
  expect(cluster.expectations()).toMatchObject([{ failure: { reason: 'serverNotCrashed', args: { server: '2' } } }]);
});

test('an error without a reason keeps its message', () => {
  expect(chineseError({ code: 'internal', message: 'as it is' })).toBe('内部错误：as it is');
  expect(chineseError({ code: '', message: 'as it is' })).toBe('as it is');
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
