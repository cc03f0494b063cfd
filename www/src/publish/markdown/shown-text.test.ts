import { parseXml } from '@rgrove/parse-xml';
import { expect, test } from 'vitest';
import { decodeLink } from '../../engine/formats/link.js';
import { Cluster } from '../../engine.js';
import { escapeMarkup } from '../../util/escape.js';
import { bakeFeed, generatedFiles, type PagePlan, planPage, writePage } from '../bake/index.js';
import { record } from './recorder.js';

const SITE = { folder: 'raft', read: () => undefined };

/** Its current branch writes `shown`, and its other one `secret`. */
async function branchedRun(): Promise<Cluster> {
  const run = await Cluster.create({ servers: 3, seed: 1 });
  run.advance(500);
  const { step } = run.frame().header;
  for (const value of ['secret', 'shown']) {
    run.seek(step);
    run.client('A').put('x', value);
    run.advance(100);
  }
  return run;
}

test.for(['link', 'recording'])('the figure of a %s has only its current branch', async (kind) => {
  using run = await branchedRun();
  const text = kind === 'link' ? await run.link() : run.save();
  const valuesIn = async (source = '') =>
    (kind === 'link' ? await decodeLink(source) : source).match(/secret|shown/g)?.sort();
  expect(await valuesIn(text)).toEqual(['secret', 'shown']);

  const { attributes, recording } = await record(text);
  expect(await valuesIn(attributes.source)).toEqual(['shown']);
  expect(recording).not.toContain('secret');

  const plan = await planPage('index.html', Buffer.from(blockOf(text)), SITE);
  expect(await valuesIn(plan?.baked[0]?.attributes.source)).toEqual(['shown']);
});

const element = (attributes: string, children = '') => `<raft-playground ${attributes}>${children}</raft-playground>`;

// A figure with metrics plays on the engine.
const ELEMENTS: [string, (link: string) => string][] = [
  ['src', (link) => element(`show="ring" src="${link}"`)],
  ['src, beside option lines', (link) => element(`source="show logs" src="${link}"`)],
  ['source', (link) => element(`show="ring" source="${link}"`)],
  ['a child script', (link) => element('show="ring"', `<script type="text/raft">\n${link}\n</script><p>Kept.</p>`)],
  ['src, on the engine', (link) => element(`show="metrics" src="${link}"`)],
  ['a child script, on the engine', (link) => element('show="metrics"', `<script type="text/raft">${link}</script>`)],
  ['src, without show', (link) => element(`src="${link}"`)],
  ['src, with small controls', (link) => element(`controls="mini" src="${link}"`)],
  ['source, without show', (link) => element(`source="${link}"`)],
  ['a child script, without show', (link) => element('', `<script type="text/raft">${link}</script>`)],
];

test.for(ELEMENTS)('a baked page has only the current branch of a link in %s', async ([, pageOf]) => {
  using run = await branchedRun();
  await expectOnlyShown(pageOf(await run.link()));
});

test('a block that is too long to record loses its other branches too', async () => {
  using run = await branchedRun();
  run.advance(60_000);
  const baked = await expectOnlyShown(blockOf(await run.link()));
  expect(baked).not.toContain('recorded');
});

test.for(ELEMENTS)('a feed has only the current branch of a link in %s', async ([, postOf]) => {
  using run = await branchedRun();
  const { text, trimmed, warnings } = await bakedFeed(rss(postOf(await run.link())));
  expect([await valuesOfLinks(text), trimmed, warnings]).toEqual([['shown'], 1, []]);
  expect(await bakedFeed(text)).toMatchObject({ text, trimmed: 0 });
});

test('a feed without an absolute address loses its other branches, and gets one warning', async () => {
  using run = await branchedRun();
  const link = await run.link();
  const post = element(`show="rows" src="${link}"`) + blockOf('elect S1') + blockOf(link);
  const { text, images, warnings } = await bakedFeed(rss(post).replace('https://example.org/', '/'), post);
  expect([await valuesOfLinks(text), images]).toEqual([['shown', 'shown'], []]);
  expect(warnings).toEqual([expect.stringContaining('no absolute address')]);
});

test('a post that exceeds a limit does not keep the branches of other posts in the feed', async () => {
  using run = await branchedRun();
  const deep = `<item><description>${escapeMarkup('<div>'.repeat(2_000) + blockOf('elect S1'))}</description></item>`;
  const { text, warnings } = await bakedFeed(rss(element(`src="${await run.link()}"`)).replace('</item>', `$&${deep}`));
  expect([await valuesOfLinks(text), warnings]).toEqual([['shown'], [expect.stringMatching(/^item 2 .* is left/)]]);
});

test('an element in XHTML stays well-formed when it loses a branch', async () => {
  using run = await branchedRun();
  const post = `<div><raft-playground loop="" src="${await run.link()}"/></div>`;
  const { text, warnings } = await bakedFeed(`<feed><entry><content type="xhtml">${post}</content></entry></feed>`);
  expect([await valuesOfLinks(text), warnings]).toEqual([['shown'], []]);
  expect(parseXml(text).root?.name).toBe('feed');
});

test.for(['controls="full"', 'data-no-bake'])('an element with %s keeps its branches', async (attribute) => {
  using run = await branchedRun();
  const post = element(`${attribute} src="${await run.link()}"`);
  expect(await bakedPage(post)).toContain(post);
  expect((await bakedFeed(rss(post))).text).toBe(rss(post));
});

test('a damaged link of an element in a feed gets a warning', async () => {
  const feed = rss(element('src="#v1:H4sIAAAA"'));
  expect(await bakedFeed(feed)).toMatchObject({ text: feed, warnings: [expect.stringContaining('of item 1')] });
});

test.for(['link', 'recording'])('a %s in a feed becomes an image although its page is baked already', async (kind) => {
  using run = await branchedRun();
  const block = blockOf(kind === 'link' ? await run.link() : run.save());
  const { text, images, warnings } = await bakedFeed(rss(block), await bakedPage(block));
  expect([images.length, warnings]).toEqual([1, []]);
  expect(text).not.toMatch(/#v1:|secret/);
});

test('a block that stays code in a feed loses its other branches, unless a page shows them', async () => {
  using run = await branchedRun();
  const block = blockOf(await run.link());
  const valuesWith = async (page: string) => valuesOfLinks((await bakedFeed(rss(block), page)).text);
  const onEngine = await bakedPage(element(`source="${await run.link()}"`));
  expect([await valuesWith(''), await valuesWith(onEngine)]).toEqual([['shown'], ['shown']]);
  expect(await valuesWith(`<div data-no-bake>${block}</div>`)).toEqual(['secret', 'shown']);
});

const blockOf = (text: string) => `<pre><code class="language-raft">${escapeMarkup(text)}</code></pre>`;
const rss = (post: string) =>
  `<rss><channel><link>https://example.org/</link><item><description>${escapeMarkup(post)}</description></item></channel></rss>`;

async function bakedFeed(feed: string, page = '') {
  const blocks = (await planPage('index.html', Buffer.from(page), SITE))?.blocks ?? [];
  const site = { ...SITE, pages: new Map([['index.html', blocks]]) };
  // Drawing would take seconds.
  const cache = { read: () => '<svg><title>Cached.</title></svg>', write: () => {} };
  const baked = await bakeFeed('feed.xml', Buffer.from(feed), site, cache);
  return { ...baked, text: Buffer.from(baked.bytes).toString() };
}

async function bakedPage(html: string): Promise<string> {
  const plan = (await planPage('index.html', Buffer.from(html), SITE)) as PagePlan;
  expect(plan.notes.filter(({ kind }) => kind === 'error')).toEqual([]);
  return Buffer.from(writePage(plan, { hasEngine: true, generated: generatedFiles([plan]) })).toString();
}

async function valuesOfLinks(text: string): Promise<string[] | undefined> {
  const recordings = await Promise.all(text.match(/#v1:[^"<\s&]+/g)?.map((link) => decodeLink(link)) ?? []);
  return recordings
    .join()
    .match(/secret|shown/g)
    ?.sort();
}

async function expectOnlyShown(page: string): Promise<string> {
  const baked = await bakedPage(`<!doctype html><head></head>${page}`);
  expect(await valuesOfLinks(baked)).toEqual(['shown']);
  expect(await bakedPage(baked)).toBe(baked);
  return baked;
}
