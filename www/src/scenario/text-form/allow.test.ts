// The option line `allow`. `; ` separates lines.
// @module-tag basic

import { expect, test, vi } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { failureOf } from '../../engine/error.js';
import { chineseError } from '../../i18n/zh/errors.js';
import { checkAllow, parseAllow } from '../presentation/allow.js';
import { hasOnlyOptions, optionsIn } from './options.js';
import { parse } from './parser/parse.js';

const lines = (text: string): string => text.replaceAll('; ', '\n');

test.each([
  ['allow', ['crash', 'write']],
  ['allow # the default', ['crash', 'write']],
  ['Allow: Partition, "read"', ['read', 'partition']],
  ['ａｌｌｏｗ　snapshot、crash crash', ['crash', 'snapshot']],
  ['allow crash restart', ['crash']],
  ['allow partition heal', ['partition']],
  ['allow crash and write.', ['crash', 'write']],
  ['allow [crash, write]', ['crash', 'write']],
  ['allow crash|write', ['crash', 'write']],
  ['allow all', ['crash', 'write', 'read', 'partition', 'snapshot']],
  ['allow restart\nallow read\nallow crash', ['crash', 'read']],
  ['allow\nallow read', ['crash', 'write', 'read']],
])('%s sets the attribute and leaves the script alone', (line, moves) => {
  const text = `controls none\nelect S1\n${line}`;
  expect(parseAllow(optionsIn(text).allow ?? 'missing')).toEqual(moves);
  expect(parse(text)).toEqual(parse('controls none\nelect S1'));
  expect(hasOnlyOptions(`scenario figure-8\n${line}`)).toBe(true);
});

test.each([
  ['allow crash wirte', 'did you mean "write"', '是否想写 "write"'],
  ['allow heal', 'did you mean "partition"', '是否想写 "partition"'],
  ['allow crash pause', 'snapshot, buttons\\)$', 'buttons）$'],
  ['allow []', 'does not take "\\[]"', '不支持'],
  ['allow and', 'does not take "and"', '不支持'],
  ['allow everything', 'crash, write, read, partition, snapshot', 'crash、write'],
  ['allow; show logs caption', 'add ring to show', '加上 ring'],
  ['allow; show logs', 'add ring caption to show', '加上 ring caption'],
  ['allow; compare pre-vote', 'with compare', '不能与 compare'],
  ['allow; controls full', 'with controls="full"', '不能与 controls="full"'],
])('%s is refused at its line', (text, english, chinese) => {
  expect.assertions(2);
  try {
    parse(lines(`servers 3; ${text}; elect S1`));
  } catch (error) {
    expect(failureOf(error).message).toMatch(new RegExp(`^line 2: .*${english}`));
    expect(chineseError(failureOf(error))).toMatch(new RegExp(`^第 2 行：.*${chinese}`));
  }
});

test.each<Record<string, string>>([{ layout: 'lesson' }, { challenge: 'apply-twice' }, { controls: '' }])(
  'the attribute is refused beside %o',
  (attributes) => {
    expect(() => checkAllow((name) => attributes[name])).not.toThrow();
    expect(() => checkAllow((name) => (name === 'allow' ? '' : attributes[name]))).toThrow('its own actions');
  },
);

test('a server, a key or a JSON string named allow is no option', () => {
  const text = lines('servers allow deny; elect allow; write allow = 1; > allow crash');
  expect(parse(text).statements).toMatchObject([{ server: 1 }, { key: 'allow' }, { type: 'caption' }]);
  expect(optionsIn(text)).toEqual({});
  expect(optionsIn(JSON.stringify({ display: { names: ['allow', 'deny'] } }, null, 2))).toEqual({});
});

test.each(['crash; write', '["crash", "write"]', 'Crash/Restart & write'])('the attribute can be %s', (value) => {
  expect(parseAllow(value)).toEqual(['crash', 'write']);
});

test('a mistake in a later line is reported there', () => {
  expect(() => parse(lines('allow crash; elect S1; allow rash'))).toThrow(/^line 3: /);
});

test('a line that the element does not read is an error', () => {
  expect(() => parse('allow[crash]')).toThrow('write: allow crash');
});

test('a text from a file or load() needs no attribute', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  vi.stubGlobal('document', { currentScript: null });
  const text = lines('elect S1; allow crash; allow read');
  for (const source of [{ text }, { script: text }]) (await openCluster(source)).dispose();
  vi.unstubAllGlobals();
  expect(warn.mock.calls).toEqual([]);
  warn.mockRestore();
});
