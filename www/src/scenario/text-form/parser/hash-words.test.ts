// A `#` that could be text is an error, and the line that the error gives is read as it says.

import { expect, test } from 'vitest';
import { parseButton } from './buttons.js';
import { parse } from './parse.js';

function errorOf(text: string): unknown {
  try {
    return parse(text);
  } catch (error) {
    return error;
  }
}

test.for<[wrong: string, meant: string, fields: object]>([
  ['cas owner nothing -> worker #2', 'cas owner nothing -> "worker #2"', { expected: null, value: 'worker #2' }],
  ['cas owner worker #1 -> worker #2', 'cas owner "worker #1" -> "worker #2"', { expected: 'worker #1' }],
  ['cas owner #1 -> #2', 'cas owner "#1" -> "#2"', { key: 'owner', expected: '#1', value: '#2' }],
  ['write job = deploy #2 of 3', 'write job = "deploy #2 of 3"', { value: 'deploy #2 of 3' }],
  ['write job = deploy #2 of #3 to S2 # why', 'write job = "deploy #2 of #3" to S2 # why', { server: 2 }],
  ['write job = deploy #2 "fast"', `write job = 'deploy #2 "fast"'`, { value: 'deploy #2 "fast"' }],
  ['write job #2 = done as worker #1', 'write "job #2" = done as "worker #1"', { key: 'job #2', client: 'worker #1' }],
  ['write 任务 = 部署 ＃2', 'write 任务 = "部署 ＃2"', { value: '部署 ＃2' }],
  ['write color=#fff nowait', 'write color="#fff" nowait', { value: '#fff', waits: false }],
  ['append log += step #2', 'append log += "step #2"', { value: 'step #2' }],
  ['append log += #a', 'append log += "#a"', { value: '#a' }],
  ['append order #12 shipped to S2', 'append "order #12 shipped" to S2', { key: 'order #12 shipped', server: 2 }],
  ['read job #2 local', 'read "job #2" local', { key: 'job #2', mode: 'local' }],
  ['delete #2', 'delete "#2"', { key: '#2' }],
  ['expect x = worker #2 on S1', 'expect x = "worker #2" on S1', { fact: { value: 'worker #2' } }],
  ['wait until read gives worker #2', 'wait until read gives "worker #2"', { fact: { value: 'worker #2' } }],
])('%s is an error that gives %s', ([wrong, meant, fields]) => {
  expect(errorOf(`servers 3\n${wrong}`)).toMatchObject({ reason: 'hashWord', args: { meant }, details: { line: 2 } });
  expect(parse(meant).statements).toMatchObject([fields]);
});

test.for<[line: string, fields: object]>([
  ['cas x 1 -> 2 # 2 of 3', { value: '2' }],
  ['cas x 1 -> 2 #note', { value: '2' }],
  ['write x = "a" #2', { value: 'a' }],
  ['write x = a to S1 #2', { value: 'a' }],
  ['write x = a#2', { value: 'a#2' }],
  ['append "order" #12', { key: 'order' }],
  ['crash S1 #2', { servers: [1] }],
])('%s has no doubtful #', ([line, fields]) => {
  expect(parse(line).statements).toMatchObject([fields]);
});

test('a line with another mistake gets the error for that, however many # it has', () => {
  expect(errorOf('write x = 1 tu S2 #2')).toMatchObject({ reason: 'unexpectedWord' });
  expect(errorOf(`expect x = #1 ${'a #2 '.repeat(300)}`)).toMatchObject({ reason: 'incompleteLine' });
});

test('a button has the same error, but one that is published keeps its comment', () => {
  const button = 'button "Go": crash S2; write job = deploy #2 of 3; heal';
  expect(errorOf(button)).toMatchObject({ reason: 'hashWord', args: { meant: 'write job = "deploy #2 of 3"' } });
  expect(parseButton(button, 0, [])?.commands).toMatchObject([{ type: 'crash' }, { value: 'deploy' }]);
  for (const commented of ['crash S2 #1; heal', 'write x = 1; #1', 'write x = 1 #note; heal'])
    expect(parse(`button "Go": ${commented}`).buttons?.[0]?.commands).toHaveLength(1);
});
