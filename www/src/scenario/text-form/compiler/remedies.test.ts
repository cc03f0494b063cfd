// An error names its line or field, and a remedy that works when it is followed. `; ` separates lines.

import { expect, test } from 'vitest';
import { failureOf } from '../../../engine/error.js';
import { chineseError } from '../../../i18n/zh/errors.js';
import { compile } from '../../../publish/markdown/recorder.js';

const compiled = (text: string) => compile(text.replaceAll('; ', '\n'));

/** In English and in Chinese. */
async function messagesOf(text: string): Promise<string[]> {
  const failure = await compiled(text).then(() => expect.unreachable(), failureOf);
  return [failure.message, chineseError(failure)];
}

const LED = 'servers 3; elect S1; write x = 1';

test.for<[before: string, line: string, remedy: string]>([
  [`${LED}; wipe S2 S3; force S1`, 'wait for leader', 'restart S1'],
  [`${LED}; force S3; wipe S1 S2`, 'write x = 2 to leader', 'restart S3'],
  [`${LED}; wipe S2; remove S2`, 'add S2', 'restart S2'],
  [`${LED}; wipe S2 S3; crash S1; restart S1`, 'elect S1', 'restart S2'],
  ['servers 5; elect S1; crash S2 S3 S4; write x = 1 nowait', 'wait until S3 has the entry', 'restart S3'],
  ['servers a b "Node c"; elect a; wipe "Node c"; remove "Node c"', 'add "Node c"', 'restart "Node c"'],
  ['servers n0 n1 n2; elect n0; crash n0 n1 n2', 'wait for leader', 'restart n0 n1'],
])('after %s, the remedy for %s is %s', async ([before, line, remedy]) => {
  for (const message of await messagesOf(`${before}; ${line}`)) {
    expect(message.slice(-remedy.length)).toBe(remedy);
    expect(message).not.toMatch(/version|rule/);
  }
  await expect(compiled(`${before}; ${remedy}; ${line}`)).resolves.toBeDefined();
});

test('a restart that would not help is not advised', async () => {
  for (const message of await messagesOf(`${LED}; crash S3; isolate S2; elect S2`))
    expect(message).not.toMatch(/restart|version/);
});

test.for([
  ['do {"type": "setLoss", "a": 1, "b": 2}', 'permille'],
  ['do {"type": "crash", "server": "one"}', 'server'],
  ['expect {"type": "not", "condition": {"type": "term", "server": 1}}', 'condition.term'],
  ['cluster {"disk": {"latencyMs": "slow"}}', 'cluster.disk.latencyMs'],
] as const)('the error of %s names %s', async ([line, field]) => {
  expect(await messagesOf(`servers 3; ${line}`)).toEqual([
    expect.stringMatching(`^line 2: ${field}: `),
    expect.stringMatching(`^第 2 行：${field}：`),
  ]);
});

test('a setting that keeps given logs from being made is named at its line', async () => {
  const text = (options: string) => `cluster {"seed": 3, "options": {${options}}}; logs 1 1 2 | 1 1 | 1`;
  for (const message of await messagesOf(text('"compactEvery": 2, "heartbeatMs": 90'))) {
    expect(message).toMatch(/^(line|第) 1\b.* options\.compactEvery/);
    expect(message).not.toMatch(/seed|heartbeatMs/);
  }
  await expect(compiled(text('"heartbeatMs": 90'))).resolves.toBeDefined();
});

test.for([
  [LED, 'expect leader S1', 'expect S1 is leader'],
  [`${LED}; isolate S3; write x = 2`, 'expect S3 behind', 'expect S3 is behind'],
  ['servers a "Node b"; elect "Node b"', 'expect leader: "Node b"', 'expect "Node b" is leader'],
] as const)('after %s, the error of %s offers %s', async ([before, line, meant]) => {
  for (const message of await messagesOf(`${before}; ${line}`)) expect(message).toContain(meant);
  await expect(compiled(`${before}; ${meant}`)).resolves.toBeDefined();
});
