import { expect, test } from 'vitest';
import { fromBase64, toBase64, toBase64Url } from './base64.js';

test.for([0, 1, 2, 3, 20_000])('%i bytes are encoded as by Node, and read back from both alphabets', (length) => {
  const bytes = Uint8Array.from({ length }, (_, i) => 255 - i);
  const texts = [toBase64(bytes), toBase64Url(bytes)];
  expect(texts).toEqual([Buffer.from(bytes).toString('base64'), Buffer.from(bytes).toString('base64url')]);
  for (const text of texts) expect(fromBase64(`${text}\n`)).toEqual(bytes);
});

test('another character is an error', () => {
  expect(() => fromBase64('AA%A')).toThrow();
});
