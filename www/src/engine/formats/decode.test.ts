import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { decodeText } from './decode.js';

const TEXT = '> 选举 é 😀';
const raw = (bytes: string) => Buffer.from(bytes, 'latin1');
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16LE', utf16(`\ufeff${TEXT}`)],
  ['UTF-16BE', utf16(`\ufeff${TEXT}`).swap16()],
])('%s is read', (_, bytes) => {
  expect(decodeText(bytes)).toBe(TEXT);
});

test.each([
  ['Windows-1252', raw('> A elei\xe7\xe3o')],
  ['Windows-1251', raw('> \xc2\xfb\xe1\xee\xf0\xfb')],
  ['GBK', raw('> \xc8\xd5\xd6\xbe')],
  ['Big5', raw('> \xbf\xef\xc1\x7c')],
  ['Shift_JIS', raw('> \x91\x49\x8b\x93')],
  ['UTF-8 with a byte order mark and one bad byte', raw('\xef\xbb\xbfservers 3\nelect S1\nwait 1s\n> \xff')],
  ['UTF-16 without a byte order mark', utf16('servers 3')],
  ['UTF-16 that is cut off', utf16(`\ufeff${TEXT}`).subarray(0, -2)],
  ['UTF-32', raw('\xff\xfe\0\0>\0\0\0')],
  ['gzip', gzipSync(TEXT)],
])('%s is refused, with the remedy', (_, bytes) => {
  expect(() => decodeText(bytes)).toThrow('the file is not UTF-8 or UTF-16 text; save it as UTF-8, or decompress it');
});
