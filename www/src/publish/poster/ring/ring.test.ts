// The values in the cluster view of a picture. `; ` separates lines.

import { textContent } from 'domutils';
import { expect, test } from 'vitest';
import { record } from '../../../../testing/recordings.js';
import { firstViewOf } from '../../bake/first-view.js';
import { all, parseHtml } from '../../bake/page/html.js';
import { pictureOf } from '../../picture/picture.js';

async function textsOf(text: string): Promise<string[]> {
  const svg = pictureOf(await record(`show ring\n${text.replaceAll('; ', '\n')}\n> End.`), { language: 'en' });
  return all(parseHtml(svg), 'text').map(textContent);
}

const count = (texts: string[], part: string) => texts.filter((text) => text.includes(part)).length;
const writes = (keys: number) =>
  Array.from({ length: keys }, (_, i) => `write key${i} = ${String(i).repeat(20)}`).join('; ');

test('equal replicas show the same keys', async () => {
  const texts = await textsOf('servers 3; elect S1; write x = 0; write y = 7');
  expect(count(texts, 'y = 7 · x = 0')).toBe(3);
});

test('a poster keeps its client outside a full ring', async () => {
  const { recording, attributes } = await record('servers 9\nelect S1\nwrite x = 1 as alice\n> End.');
  const texts = all(parseHtml(firstViewOf(recording, attributes, [], 'en').poster), 'text');
  const y = (name: string) => Number(texts.find((text) => textContent(text).endsWith(name))?.attribs.y);
  expect(y('alice')).toBeLessThan(y('S9'));
});

test('a large state has eight keys and an ellipsis', async () => {
  const text = (await textsOf(`servers 3; elect S1; ${writes(9)}`)).join(' ');
  expect(text).toMatch(/All servers: key8 = 8{20}( · key\d = \d{20}){7} …/);
});

test('clients have their replies, and three Chinese characters fit into a server', async () => {
  const texts = await textsOf(
    'servers 节点一 节点二 节点三; elect 节点一; isolate 节点一; elect 节点二; write x = 1 to 节点一 as alice; write x = 2 to 节点二 as bob',
  );
  expect(texts).toEqual(expect.arrayContaining(['节点一', '节点二', '节点三', 'client alice', 'client bob']));
  expect(texts).not.toContain('节一');
  expect(texts.join(' ')).toMatch(/put x = 1 → (?!OK)/);
  expect(texts.join(' ')).toContain('put x = 2 → OK');
});

test.each([
  'servers 3; elect S1; write x = 1',
  'elect S1; partition S1 S2 | S3 S4 S5; write x = 1; elect S3; write x = 2',
  'servers 3; elect S1; write x = 1; change S1 S2 S3 S4 S5 nowait; wait for replication',
  'servers 3; elect S1; write x = 1; change S1 S2 S3 S4 S5',
])('the poster of %j has the height of its ring, and says "term" and "client"', async (text) => {
  const { recording, attributes } = await record(`${text.replaceAll('; ', '\n')}\n> End.`);
  const { size, poster } = firstViewOf(recording, attributes, [], 'en');
  const [ring] = all(parseHtml(poster), '.raft-ring svg');
  const height = /ring-(\d+)/.exec(size['baked-size'] ?? '')?.[1];
  expect(poster).toContain(`viewBox="0 0 319 ${height}"`);
  expect(ring && textContent(ring)).toMatch(/term 1.*client/s);
});
