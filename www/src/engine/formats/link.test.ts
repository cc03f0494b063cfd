// @module-tag basic

import { deflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { decodeLink } from './link.js';

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

test('a link with a character changed, removed or cut off never opens as another run', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 12_345 });
  cluster.advance(400);
  cluster.crash(2);
  const link = await cluster.link();
  const recording = cluster.save();
  expect(await decodeLink(link)).toBe(recording);

  const results = new Set<string>();
  for (let at = '#v1:'.length; at < link.length; at++) {
    const head = link.slice(0, at);
    const tail = link.slice(at + 1);
    // The first two characters choose the format, so every replacement is tried there.
    const others = at < 6 ? [...ALPHABET] : [ALPHABET[(ALPHABET.indexOf(link.charAt(at)) + 1) % 64]];
    for (const damaged of [head, head + tail, ...others.map((other) => head + other + tail)]) {
      const result = await decodeLink(damaged).then(
        (text) => (text === recording ? 'the same run' : `another run: ${damaged}`),
        (error) => error.code,
      );
      results.add(result);
    }
  }
  // The gzip header has bytes that mean nothing here, such as a timestamp.
  expect([...results].sort()).toEqual(['badLink', 'the same run']);
});

test('a link in raw deflate opens', async () => {
  expect(await decodeLink(`#v1:${deflateRawSync('{"version":1}').toString('base64url')}`)).toBe('{"version":1}');
});
