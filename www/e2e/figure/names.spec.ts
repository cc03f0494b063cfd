// Display data: servers with their own names, entries that are only a label, and a highlight for each caption.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { type Display, withDisplayLink } from '../../src/scenario/presentation/display.js';
import { VIEWS as ALL_VIEWS } from '../../src/scenario/presentation/figure.js';
import { drawn, ready } from '../support/element.js';
import { useSite, type VisitOptions } from '../support/harness.js';

const site = useSite();

const VIEWS = 'ring logs diagram history algorithm caption';
const PEOPLE = { names: ['Alice', 'Bob', 'Carol', 'Dave'], labels: ['order'], highlights: ['Alice', 'Carol#2'] };
const CITIES = { names: ['北京', '上海', '乌鲁木齐数据中心', '广州'], labels: ['order'] };

const scenario = (servers: number) => ({
  version: 3,
  id: 'inline',
  title: 'Names',
  rule: 'preVote',
  cluster: { servers, spares: 1, seed: 1, options: { electionTimeoutMs: [3000, 6000] } },
  script: [
    { afterMs: 10, do: { type: 'timeout', server: 1 } },
    { afterMs: 300, caption: 'Elected.' },
    { do: { type: 'clientWrite', client: 'a', key: 'order', value: '', server: 1 } },
    { afterMs: 300, caption: 'Written.' },
    { do: { type: 'changeMembership', server: 1, addLearner: servers + 1 } },
    { afterMs: 300, do: { type: 'cut', a: 1, b: 2 } },
    { afterMs: 200, caption: 'Cut.' },
  ],
});

/** A page with a figure for each pair of attributes and display data. */
async function openFigures(figures: [string, Display][], options: VisitOptions = {}, servers = 3) {
  const { page, problems } = await site.visit('host-page.html', options);
  const hash = await page.evaluate(
    async ([url, json]) => {
      const { Cluster } = await new Function('url', 'return import(url)')(url);
      return (await Cluster.fromScenario(json)).link();
    },
    [`${site.url}engine.js`, JSON.stringify(scenario(servers))],
  );
  const elements = figures.map(
    ([attributes, display], i) =>
      `<raft-playground id="f${i}" ${attributes} src="${withDisplayLink(hash, display)}"></raft-playground>`,
  );
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Names</title>
    <meta name="viewport" content="width=device-width"><link rel="icon" href="./raft-playground.js">
    <script type="module" src="./raft-playground.js"></script>
    <body style="max-width: 680px"><a id="mention" href="#f0:Bob">Bob</a>${elements.join('')}`;
  await page.route('**/names.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}names.html`);
  return { page, problems, first: await ready(page, '#f0') };
}

/** All that is shown or spoken. */
const wordsOf = (element: Locator) =>
  element.evaluate(({ shadowRoot }) =>
    [...(shadowRoot?.querySelectorAll('*') ?? [])]
      .flatMap((one) => [
        ...[...one.childNodes].map((node) => (node instanceof Text ? node.data : '')),
        ...['title', 'aria-label', 'aria-valuetext'].map((name) => one.getAttribute(name) ?? ''),
      ])
      .join(' '),
  );
const goTo = (figure: Locator, moment: string) => figure.evaluate((node: RaftPlayground, to) => node.goTo(to), moment);
const marked = (figure: Locator, selector: string, name: string) =>
  figure.locator(`${selector}.highlighted`).evaluateAll((all, key) => all.map((one) => one.getAttribute(key)), name);

test('each figure calls its servers by its own names, in every view and its poster', async () => {
  const { page, problems } = await openFigures([
    [`show="${VIEWS}" highlight="votes quorums"`, PEOPLE],
    [`show="${VIEWS}" lang="zh" compare`, CITIES],
  ]);
  for (const [id, own, other] of [
    ['#f0', 'Dave', '上海'],
    ['#f1', '上海', 'Dave'],
  ] as const) {
    await page.locator(id).scrollIntoViewIfNeeded();
    const figure = await ready(page, id);
    for (const moment of ['30ms', '1', '2', '3']) {
      await goTo(figure, moment);
      const poster = await figure.evaluate((node: RaftPlayground) => node.poster());
      const text = `${await wordsOf(figure)} ${poster.replace(/<[^>]*>/g, ' ')}`;
      expect(text.match(/.{0,30}(\bS\d|([Ss]erver|节点) \d|order ?=).{0,30}/g)).toBeNull();
      expect(text).not.toContain(other);
      if (moment === '3') expect(poster).toContain(own);
    }
  }
  await expect.poll(() => page.locator('#f0 [data-at="1:2:2"] .entry-text').textContent()).toBe('order');
  expect(problems).toEqual([]);
});

test('captions, the attribute and the prose highlight by name', { tags: 'quick' }, async () => {
  const { page, first, problems } = await openFigures([['show="ring logs" start="1" highlight="Carol"', PEOPLE]]);
  const servers = () => marked(first, '.server', 'data-server');
  await expect.poll(servers).toEqual(['1', '3']);
  await goTo(first, '2');
  await expect.poll(() => marked(first, '.log-cell', 'data-at')).toEqual(['3:2:2']);
  await page.hover('#mention');
  await expect.poll(servers).toEqual(['2', '3']);
  expect(problems).toEqual([]);
});

test('Open takes the names to the Sandbox, which keeps them after a reload', async () => {
  const { page, first } = await openFigures([[`show="ring" start="3" home="${site.url}"`, PEOPLE]]);
  const href = () => first.locator('[data-do="open"]').getAttribute('href');
  await expect.poll(href).toContain('#v1:');
  await page.goto((await href()) ?? '');
  for (let i = 0; i < 2; i++) {
    const sandbox = await ready(page);
    await expect.poll(() => sandbox.locator('.server .name').allTextContents()).toEqual(PEOPLE.names);
    await expect.poll(async () => (await wordsOf(sandbox)).match(/.{0,30}\bS\d.{0,30}/g)).toBeNull();
    await page.reload();
  }
});

test.each([
  [390, ['frankfurt-replica-1', 'frankfurt-replica-2', '乌鲁木齐数据中心', 'Bob', 'WWWWWWWWWWWWWWWWWWWWWWWW']],
  [1366, ['frankfurt-replica-1', 'frankfurt-replica-2', '乌鲁木齐数据中心', 'Bob', 'WWWWWWWWWWWWWWWWWWWWWWWW']],
  [390, Array.from({ length: 25 }, (_, i) => `server-${i + 1}`)],
])('at %d px, long names neither collide nor overflow', async (width, names) => {
  const options = { viewport: { width, height: 844 }, reducedMotion: 'reduce' } as const;
  const { page, first } = await openFigures(
    [['show="ring logs" start="3" highlight="votes"', { names, labels: ['order'] }]],
    options,
    names.length - 1,
  );
  await drawn(page);
  const boxes = await first
    .locator('.server .name, .line-of-label')
    .evaluateAll((all) => all.map((one) => ({ ...one.getBoundingClientRect().toJSON(), text: one.textContent })));
  expect(boxes.length).toBeGreaterThanOrEqual(names.length);
  const collisions = boxes.flatMap((a, i) =>
    boxes
      .slice(i + 1)
      .filter((b) => a.left < b.right && b.left < a.right && Math.abs(a.y - b.y) < a.height / 2)
      .map((b) => [a.text, b.text]),
  );
  expect(collisions).toEqual([]);
  const overflows = (all: Element[]) => all.filter((one) => one.scrollWidth > one.clientWidth).length;
  await expect.poll(() => first.locator('.who-button').evaluateAll(overflows)).toBe(0);
  await expect
    .poll(async () => new Set(await first.locator('.server .name').allTextContents()).size)
    .toBe(names.length);
});

test('the text form names servers, also from S0, and a new text brings its own names', async () => {
  const text = (names: string) =>
    `servers ${names}\nelect ${names.split(' ')[1]}\nappend SET 5\nhighlight leader\n> Written.`;
  const { first, problems } = await openFigures([['show="ring logs" start="1"', {}]]);
  for (const names of ['S0 S1 S2', '甲 乙 丙']) {
    await first.evaluate((node: RaftPlayground, source) => node.load(source), text(names));
    await expect.poll(() => first.locator('.server .name').allTextContents()).toEqual(names.split(' '));
    await goTo(first, '1');
    await expect.poll(() => marked(first, '.server.leader', 'data-server')).toEqual(['2']);
    await expect.poll(() => first.locator('[data-at="1:2:2"] .entry-text').textContent()).toBe('SET 5');
  }
  expect(problems).toEqual([]);
});

// src/publish/bake/crossed-features.test.ts crosses these features in pictures, which have neither moves nor every view.
test.each([
  ['Rack ', 'en'],
  ['机房', 'zh'],
])('names such as "%s1" stay whole in every live view, after given logs and each move', async (stem, language) => {
  const text = [
    'servers S1 S2 S3',
    'logs 1 1 | 1 1 | 1',
    'elect S1',
    'add S4 as learner',
    'write x = 1',
    '> Look.',
  ].map((line) => line.replace(/S(\d)/g, `"${stem}$1"`));
  const attributes = `show="${ALL_VIEWS.filter((view) => view !== 'rows').join(' ')}" lang="${language}" allow="crash write read partition snapshot"`;
  const { first, problems } = await openFigures([[attributes, {}]], { reducedMotion: 'reduce' });
  await first.evaluate((node: RaftPlayground, source) => node.load(source), text.join('\n'));
  await goTo(first, '1');
  const caption = () => first.locator('[part="caption"]').textContent();
  await expect.poll(caption).toBe('Look.');
  const garbled = new RegExp(`.{0,30}(\\bS\\d|${stem.trim()}(?! ?[\\d…])|undefined|NaN).{0,30}`, 'g');
  const buttons = ['write', 'read', 'snapshot', 'partition'].map((move) => `[data-move="${move}"]`);
  for (const target of [...buttons, '.ring [data-server="2"]']) {
    const before = await caption();
    await first.locator(target).click();
    await expect.poll(caption).not.toBe(before);
    await expect.poll(() => first.evaluate((node: RaftPlayground) => node.playing)).toBe(false);
    await expect.poll(async () => (await wordsOf(first)).match(garbled)).toBeNull();
  }
  await expect.poll(caption).toContain(`${stem}2`);
  expect(problems).toEqual([]);
});
