// Buttons that retry as a client without a write. ` / ` separates lines.

import { expect, test } from 'vitest';
import { planPage } from '../../../publish/bake/index.js';
import { originKey } from '../../../store/session/session.js';
import { parse } from '../parser/parse.js';

const withRetry = (lines: string) => () => parse(`button "Retry": retry / ${lines}`.replaceAll(' / ', '\n'));

test.each([
  ['write x = 1 as Ann nowait', 'retryOfOtherClient', { client: 'A', other: 'Ann' }],
  ['allow crash / read x / button "Go": delete x as Ann', 'retryOfOtherClient', { other: 'Ann' }],
  ['read x / sync', 'retryWithoutWrite', { client: 'A' }],
])('beside %s, the button is an error', (lines, reason, args) => {
  expect(withRetry(lines)).toThrow(
    expect.objectContaining({
      reason,
      args: expect.objectContaining(args),
      details: expect.objectContaining({ line: 1 }),
    }),
  );
});

test.each([
  'write x = 1 / write x = 2 as Ann',
  'append SET 5',
  'button "Go": cas x 1 -> 2',
  'do {"type": "clientWrite", "client": "A", "key": "x", "value": "1"}',
  'allow write',
  'allow all',
  'allow',
])('beside %s, the button is valid', (lines) => {
  expect(withRetry(lines)).not.toThrow();
});

test.each([
  ['allow="write" source="TEXT"', true],
  ['allow="write" src="retry.raft"', true],
  ['allow="crash" source="allow write\nTEXT"', true],
  ['allow="crash" source="TEXT"', false],
])('an element with %j is valid: %s', async (attributes, isValid) => {
  const text = "servers 3\nelect S1\nbutton 'Again': retry";
  const page = Buffer.from(`<raft-playground ${attributes.replace('TEXT', text)}></raft-playground>`);
  const plan = await planPage('index.html', page, { folder: 'raft', read: () => Buffer.from(text) });
  const errors = isValid ? [] : [{ message: expect.stringContaining('has written nothing') }];
  expect(plan?.notes).toMatchObject(errors);
  expect(plan?.baked).toHaveLength(Number(isValid));
});

test('a session that was stored without the attribute still belongs to its element', () => {
  expect(originKey({ servers: 3, allow: 'write' })).toBe(originKey({ servers: 3 }));
});
