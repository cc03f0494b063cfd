import { expect, test } from 'vitest';
import { linkChunks } from './chunks.js';
import { addressIn, MAX_BYTES, sourceTags } from './format.js';

/** As 0.1.9 writes it, without the figure. */
const FILE = `<!doctype html><html><meta name="raft-playground-file" content="1">
<meta name="raft-playground-edit" content="%23loop%26script%3Dservers%2B3%250Aelect%2BS1"></html>`;

test('a file of 0.1.9 opens, also after a minifier has removed its quotes', async () => {
  for (const text of [FILE, FILE.replaceAll('"', '')])
    await expect(addressIn(new Blob([text]))).resolves.toBe('#loop&script=servers+3%0Aelect+S1');
});

test('any address comes back as it was', async () => {
  const address = '#title=" ></html> &amp; 任期%0A';
  await expect(addressIn(new Blob([sourceTags(address), '</html>']))).resolves.toBe(address);
});

test.for([
  ['notOurs', ''],
  ['notOurs', '<html><script>alert(1)</script></html>'],
  ['cutShort', FILE.slice(0, 80)],
  ['cutShort', FILE.slice(0, -3)],
  ['cutShort', FILE.replace('%26', '%zz')],
  ['newer', FILE.replace('"1"', '"2"')],
  ['tooLarge', FILE.padEnd(MAX_BYTES + 1)],
] as const)('a file is refused as %s', async ([problem, text]) => {
  await expect(addressIn(new Blob([text]))).rejects.toMatchObject({ problem });
});

test('scripts of two builds are not packed together', () => {
  const script = new TextEncoder().encode('import"./assets/element-old.js";');
  expect(() => linkChunks([['raft-playground.js', script]])).toThrow('outdatedParts');
});
