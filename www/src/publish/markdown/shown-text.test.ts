import { expect, test } from 'vitest';
import { decodeLink } from '../../engine/formats/link.js';
import { Cluster } from '../../engine.js';
import { displayOf } from '../../scenario/presentation/display.js';
import { openSource } from '../../store/sources/source.js';
import { escapeMarkup } from '../../util/escape.js';
import { bakeFeed, type PagePlan, planPage } from '../bake/index.js';
import { recordFigure, toDataUrl } from '../record-figure.js';
import { record } from './recorder.js';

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

const valuesIn = async (text = '') =>
  (text.startsWith('#') ? await decodeLink(text) : text).match(/secret|shown/g)?.sort();

test.for(['link', 'recording'])('`record` keeps only the current branch of a %s', async (kind) => {
  using run = await branchedRun();
  const text = kind === 'link' ? await run.link() : run.save();
  expect(await valuesIn(text)).toEqual(['secret', 'shown']);
  const { attributes, recording } = await record(text);
  expect(await valuesIn(attributes.source)).toEqual(['shown']);
  expect(recording).not.toContain('secret');
});

const element = (attributes: string, children = '') => `<raft-playground ${attributes}>${children}</raft-playground>`;
const blockOf = (text: string) => `<pre><code class="language-raft">${escapeMarkup(text)}</code></pre>`;

/** Plans a page of a site whose `run.json` has this content. */
async function plan(html: string, file = ''): Promise<PagePlan> {
  const read = (path: string) => (path === 'run.json' ? Buffer.from(file) : undefined);
  return (await planPage('index.html', Buffer.from(html), { folder: 'raft', read })) as PagePlan;
}

const errorsOf = ({ notes }: PagePlan) => notes.filter(({ kind }) => kind === 'error');

/** The page is refused with `text`, and passes with the link that the error gives. */
async function expectRemedyToWork(pageOf: (text: string) => string, text: string, replaced: string): Promise<string> {
  const refused = await plan(`\n${pageOf(text)}`, text);
  const message = expect.stringMatching(`one of the 2 branches .* replace ${replaced} with the line below`);
  expect([errorsOf(refused), refused.baked]).toEqual([[{ kind: 'error', line: 2, message }], []]);
  const link = errorsOf(refused)[0]?.message.split('\n')[1] ?? '';
  expect(await valuesIn(link)).toEqual(['shown']);
  const mended = await plan(pageOf(link), `${link}\n`);
  expect([errorsOf(mended), mended.baked.length + mended.leftAlone]).toEqual([[], 1]);
  return link;
}

// A figure with metrics, or without `show`, plays on the engine.
test.for<[string, (link: string) => string]>([
  ['a block', blockOf],
  ['src', (link) => element(`show="ring" src="${link}"`)],
  ['src, beside option lines', (link) => element(`source="show logs" src="${link}"`)],
  ['source', (link) => element(`show="ring" source="${link}"`)],
  ['a child script', (link) => element('show="ring"', `<script type="text/raft">\n${link}\n</script>`)],
  ['src, on the engine', (link) => element(`show="metrics" src="${link}"`)],
  ['src, with small controls', (link) => element(`controls="mini" src="${link}"`)],
  ['src, beside a recorded run', (link) => element(`show="ring" recorded="own.json" src="${link}"`)],
  ['source, without show', (link) => element(`source="${link}"`)],
])('a link with another branch is refused in %s', async ([, pageOf]) => {
  using run = await branchedRun();
  await expectRemedyToWork(pageOf, await run.link(), 'its link');
});

test('a recording is refused in a block, and the link in its place keeps the names of its servers', async () => {
  using run = await branchedRun();
  const display = { names: ['Ada', 'Bo', 'Cy'] };
  const link = await expectRemedyToWork(
    blockOf,
    JSON.stringify({ ...JSON.parse(run.save()), display }),
    'its recording',
  );
  const opened = await openSource({ text: `\n${link}\n` });
  expect([displayOf(opened), opened.frame().header.step]).toEqual([display, run.frame().header.step]);
  opened.dispose();
});

test.for(['show="ring"', '', 'layout="lesson"', 'show="ring" baked recorded="raft/recordings/old.json.gz"'])(
  'the file of an element with `%s` is refused',
  async (attributes) => {
    using run = await branchedRun();
    await expectRemedyToWork(
      () => element(`${attributes} src="run.json"`),
      run.save(),
      'the whole content of run.json',
    );
  },
);

test('a recorded run in which an earlier release kept all branches is refused', async () => {
  using run = await branchedRun();
  const recorded = JSON.parse(await recordFigure({ source: run.save() }));
  const page = element('src="run.json"');
  expect(errorsOf(await plan(page, JSON.stringify(recorded)))).toEqual([]);
  recorded.figure.recording = { ...JSON.parse(run.save()), scenario: undefined };
  await expectRemedyToWork(() => page, JSON.stringify(recorded), 'the whole content of run.json');

  for (const address of ['run.json', await toDataUrl(JSON.stringify(recorded))]) {
    const [error] = errorsOf(await plan(element(`recorded="${address}"`), JSON.stringify(recorded)));
    const [advice, link] = error?.message.split('\n') ?? [];
    expect(advice).toContain('remove its attribute "recorded" and the file that it names, and set "src" to the line');
    expect(await valuesIn(link)).toEqual(['shown']);
  }
});

test.for(['controls="full"', 'data-no-bake', 'challenge="a"', 'data-no-bake recorded="own.json"'])(
  'an element with %s may have branches',
  async (attribute) => {
    using run = await branchedRun();
    const page = element(`${attribute} src="${await run.link()}"`) + element(`${attribute} src="run.json"`);
    const left = await plan(page, run.save());
    expect([errorsOf(left), left.leftAlone]).toEqual([[], 2]);
  },
);

/** The errors of a feed with one post, in a site that has only a home page. */
async function errorsOfFeed(html: string, link = 'https://example.org/gone/'): Promise<string[]> {
  const feed = `<rss><channel><item><link>${link}</link><description>${escapeMarkup(html)}</description></item></channel></rss>`;
  const read = (path: string) => (path === 'index.html' ? new Uint8Array(1) : undefined);
  const site = { folder: 'raft', read, pages: new Map([['index.html', []]]) };
  return (await bakeFeed('feed.xml', Buffer.from(feed), site, { read: () => undefined, write() {} })).errors;
}

test('a feed is refused for the branches of a post that has no page', async () => {
  using run = await branchedRun();
  const link = await run.link();
  for (const postOf of [blockOf, (text: string) => element(`show="ring" src="${text}"`)]) {
    const errors = await errorsOfFeed(postOf(link));
    expect(errors).toEqual([expect.stringMatching(/^item 1 .*: this figure plays one of the 2 branches/)]);
    expect(await errorsOfFeed(postOf(errors[0]?.split('\n')[1] ?? ''))).toEqual([]);
  }
  expect(await errorsOfFeed(blockOf(link), 'https://example.org/')).toHaveLength(1);
  expect(await errorsOfFeed(blockOf(run.save()))).toHaveLength(1);
  expect(await errorsOfFeed(blockOf(link.slice(0, 40)))).toEqual([]);
  for (const attribute of ['controls="full"', 'data-no-bake', 'challenge="a"'])
    expect(await errorsOfFeed(element(`${attribute} src="${link}"`))).toEqual([]);
});

test('a damaged link is an error, and a damaged file is left to the figure that plays it', async () => {
  expect(errorsOf(await plan(element('src="#v1:H4sIAAAA"')))).toHaveLength(1);
  expect(errorsOf(await plan(element('src="run.json"'), '{"version":'))).toEqual([]);
});
