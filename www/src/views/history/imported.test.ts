// History files: detection, conversion for the view, and the field for the initial value.

import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { chineseError } from '../../i18n/zh/errors.js';
import { detectKind } from '../../store/sources/file-kind.js';
import { Workshop } from '../../workshop.js';
import { ImportedHistory, initialOption } from './imported.js';

const HISTORIES = new URL('../../../../raft-sim/tests/histories/', import.meta.url);
const workshop = new Workshop();
afterAll(() => workshop.dispose());

test('every format is detected as a history, whatever the file is called', () => {
  const names = readdirSync(HISTORIES).filter((name) => /\.(edn|txt|jsonl?)$/.test(name));
  expect(names.length).toBeGreaterThan(10);
  for (const name of names) {
    const text = readFileSync(new URL(name, HISTORIES), 'utf8');
    for (const called of [name, 'history.json']) expect(detectKind(called, text), name).toEqual({ is: 'history' });
  }
});

test('operations in any order, with any ids and a large clock, keep their lines and their part in a violation', async () => {
  const at = 1_700_000_000_000;
  const text = [
    { type: 'history', model: 'kv' },
    { id: 7, client: 2, op: 'get', key: 'x', call: at + 50, return: at + 60, status: 'ok', result: 1 },
    { id: 90, client: 1, op: 'put', key: 'x', value: 1, call: at, return: at + 10, status: 'ok' },
    { id: 3, client: 1, op: 'put', key: 'x', value: 2, call: at + 20, return: at + 30, status: 'ok' },
  ]
    .map((line) => JSON.stringify(line))
    .join('\n');
  const imported = new ImportedHistory(await workshop.readHistory(text));
  expect(imported.operations.map(({ id, calledMs, value }) => [id, calledMs, value])).toEqual([
    [0, 0, '1'],
    [1, 20, '2'],
    [2, 50, '1'],
  ]);
  expect(imported.locations.map(({ line }) => line)).toEqual([3, 4, 2]);
  expect(imported.fileTime(20)).toBe(at + 20);
  const [level] = imported.renumber(await workshop.check(text, 'linearizable')).levels;
  expect(level?.operations.toSorted()).toEqual([0, 1, 2]);
});

test.each(['nil', '0', '-3', 'true', '"5"', '"a b"', ':a'])(
  'the initial value %s is typed as in EDN',
  async (value) => {
    const text = `{:process 0 :type :invoke :f :read :value nil}\n{:process 0 :type :ok :f :read :value ${value}}`;
    const verdict = async (typed: string) => (await workshop.check(text, initialOption(typed))).levels[0]?.verdict;
    expect(await verdict(value)).toBe('holds');
    expect(await verdict('99')).toBe('violated');
  },
);

test('the text form is distinguished from a history', () => {
  for (const text of ['# a post\nservers 3\nelect S1', '// a post\nwrite x = 1', '> A caption.'])
    expect(detectKind('post.txt', text), text).toEqual({ is: 'textForm' });
  expect(detectKind('post.raft', 'elcet S1')).toEqual({ is: 'textForm' });
  expect(detectKind('console.txt', '> lein run test\n0 :invoke :read nil')).toEqual({ is: 'history' });
});

test('a violation names the option that explains it, and the option is taken', async () => {
  const text = '0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read nil';
  expect((await workshop.check(text)).levels[0]?.hints).toEqual([{ option: 'nilMatchesAny' }]);
  expect((await workshop.check(text, { nilMatchesAny: true })).levels[0]?.verdict).toBe('holds');
  const [level] = (await workshop.check('0 :invoke :read nil\n0 :ok :read 0')).levels;
  expect(level?.hints).toEqual([{ option: 'initial', value: 0 }]);
});

test('what the parser skips or refuses is reported in Chinese too', async () => {
  const { warningReasons: warnings } = await workshop.readHistory(`
    {:process 0 :type :invoke :f :write :value 1 :shard 1} {:process 0 :type :ok :f :write}`);
  expect(warnings.length).toBe(1);
  for (const warning of warnings) expect(chineseError({ ...warning, message: '' })).toMatch(/已跳过/);
  const refusal = (text: string) => workshop.readHistory(text).then(() => '', chineseError);
  expect(await refusal('{:process 0 :type :invoke :value [[:append 1 1]]}')).toContain('第 1 行：:value：不支持事务');
  expect(await refusal('about 0\t:invoke\t:read\tnil\n0\t:ok\t:read\t1')).toContain('第 2 行：这个事件没有日志前缀');
});

test('a verdict that depends on how the file is read is refused, in Chinese too', async () => {
  const refusal = (text: string) => workshop.check(text).then(() => '', chineseError);
  const operation = (process: number, fields: string) =>
    ['invoke', 'ok'].map((type) => `{:process ${process} :type :${type} ${fields}}\n`).join('');
  const joined = operation(1, ':f :read :value nil :time 2') + operation(0, ':f :write :value 1 :time 1');
  expect(await refusal(joined)).toContain('第 3 行：:time：时间在这里变小了');
  const named = operation(0, ':f :write :name :a :value 1') + operation(0, ':f :read :name :b :value 1');
  expect(await refusal(named)).toContain('第 3 行：:name：没有任何操作指明键');
  expect(await refusal(operation(0, ':f :read :data 7'))).toContain('第 2 行：:value：');
  expect(await refusal(operation(0, ':f :write :value 1 :time :noon'))).toContain('第 1 行：:time：这里须为数字');
  expect(await refusal('{"type":"history","model":"kv"}')).toContain('没有客户端操作');
});
