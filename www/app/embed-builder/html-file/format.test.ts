import { expect, test } from 'vitest';
import { linkChunks } from './chunks.js';
import { addressIn, MAX_BYTES, sourceTags } from './format.js';

/** The first version of the format, without the figure. */
const FILE = `<!doctype html><html><meta name="raft-playground-file" content="1">
<meta name="raft-playground-edit" content="%23loop%26script%3Dservers%2B3%250Aelect%2BS1"></html>`;

test.for([
  ['as it is', FILE],
  ['without quotes', FILE.replaceAll('"', '')],
  ['with single quotes', FILE.replaceAll('"', "'")],
  ['with sorted attributes', FILE.replace(/(name=\S+) (content="\S+")/g, '$2 $1')],
  ['with another attribute', FILE.replaceAll(' content', ' data-x="a > b" content')],
  ['in upper case', FILE.replace(/meta name|content/g, (word) => word.toUpperCase())],
  ['without end tags', FILE.replace('</html>', '')],
  ['with character references', FILE.replaceAll('%', '&#37;')],
  ['with a wrapped line', FILE.replace('%26', '\r\n  %26')],
  ['after a comment that has the tags', `<!-- ${sourceTags('#other')} -->${FILE}`],
  ['inside a page', `<h1>A post</h1>${FILE}`],
  ['as UTF-16', Buffer.from(`\ufeff${FILE}`, 'utf16le')],
] as const)('a file of 0.1.9 opens %s', async ([, content]) => {
  await expect(addressIn(new Blob([content]))).resolves.toBe('#loop&script=servers+3%0Aelect+S1');
});

test('any address comes back as it was', async () => {
  const address = '#title=" ></html> &amp; 任期%0A';
  await expect(addressIn(new Blob([sourceTags(address), '</html>']))).resolves.toBe(address);
});

test.for([
  ['notOurs', ''],
  ['notOurs', '<html><script>alert(1)</script></html>'],
  ['notOurs', `<textarea>${FILE}</textarea>`],
  ['cutShort', FILE.slice(0, 80)],
  ['cutShort', FILE.slice(0, -12)],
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
