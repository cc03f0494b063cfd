// How a reader goes through a figure: Back and Next, the marks, the names in captions, and the title.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { faults } from '../support/axe.js';
import { position, ready } from '../support/element.js';
import { useSite, type VisitOptions } from '../support/harness.js';

type Figure = HTMLElementTagNameMap['raft-playground'];

const site = useSite();

const CAPTIONS = ['S1 leads.', 'S1 copies x = 1 to S2.', 'S1 crashes.', 'S2 leads.', 'S1 is back.'];
const STORY = ['elect S1', 'write x = 1', 'crash S1', 'elect S2', 'restart S1']
  .map((line, i) => `${line}\n> ${CAPTIONS[i]}`)
  .join('\n');
const writes = (count: number) =>
  Array.from({ length: count }, (_, i) => `${i ? `write x = ${i}` : 'elect S1'}\n> Caption ${i + 1}.`).join('\n');

async function open(
  attributes: string,
  text = STORY,
  { width = 680, ...options }: VisitOptions & { width?: number } = {},
) {
  const { page, problems } = await site.visit('icon.svg', { reducedMotion: 'reduce', ...options });
  const show = attributes.includes('show=') ? '' : 'show="ring logs caption"';
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><title>A post</title><link rel="icon" href="data:,">
    <script type="module" src="raft-playground.js"></script><main style="width: ${width}px"><h1>A post</h1>
    <raft-playground ${show} ${attributes}><script type="text/raft">${text.includes('servers') ? '' : 'servers 3\n'}${text}</script></raft-playground></main>`;
  await page.route(`${site.url}post.html`, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}post.html`);
  const figure = await ready(page);
  const button = (name: string) => figure.getByRole('button', { name, exact: true });
  return { page, problems, figure, button, caption: () => figure.locator('[part="caption"]').textContent() };
}

const marks = (figure: Locator) => figure.getByRole('button', { name: /^Step \d+$/ }).allTextContents();
const styleOf = (part: Locator, name: string) =>
  part.evaluate((node, name) => getComputedStyle(node).getPropertyValue(name), name);

test('Step by step, Next and Back go through the captions, beside their marks', { tags: 'quick' }, async () => {
  const { page, figure, button, caption, problems } = await open('rest="4"');
  await expect.poll(() => marks(figure)).toEqual(['1', '2', '3', '4', '5']);
  await button('Step by step').click();
  for (const text of CAPTIONS.slice(0, -1)) {
    await expect.poll(caption).toBe(text);
    await button('Next').click();
  }
  await button('Previous caption').click();
  await expect.poll(caption).toBe(CAPTIONS[3]);
  await button('Next').press('Enter');
  await button('Replay').press('Enter');
  await expect.poll(caption).toBe(CAPTIONS[0]);
  await expect.poll(() => faults(page)).toEqual([]);
  expect(problems).toEqual([]);
});

test.for(['', 'allow'])('at the opening Play is the one filled button, and then Next is: %s', async (allow) => {
  const { page, figure, button } = await open(`rest="4" ${allow} style="--raft-accent: rgb(1, 2, 3)"`);
  const filled = () =>
    figure
      .getByRole('button', { name: /^\D+$/ })
      .evaluateAll((all) =>
        all
          .filter((one) => getComputedStyle(one).backgroundColor === 'rgb(1, 2, 3)')
          .map((one) => one.textContent?.trim()),
      );
  await expect.poll(filled).toEqual(['Play']);
  const place = await button('Play').boundingBox();
  await button('Step by step').click();
  await page.mouse.move(0, 0);
  await expect.poll(filled).toEqual(['Next']);
  await expect.poll(() => button('Play').boundingBox()).toEqual(place);
});

test('Next plays to its caption while scripts still read the last one, and a second press jumps', async () => {
  const { figure, button, caption } = await open('start="2"', STORY, { reducedMotion: 'no-preference' });
  const press = (times: number) =>
    button('Next').evaluate((next: HTMLElement, times) => {
      for (let i = 0; i < times; i++) next.click();
      const root = next.getRootNode() as ShadowRoot;
      const { playing } = root.host as Figure;
      (root.host as Figure).refresh();
      return { playing, behindComing: root.querySelector('.caption.coming')?.textContent };
    }, times);
  await expect(press(1)).resolves.toEqual({ playing: true, behindComing: CAPTIONS[1] });
  await expect.poll(() => figure.evaluate((node: Figure) => node.playing)).toBe(false);
  await expect.poll(caption).toBe(CAPTIONS[2]);
  await expect(press(2)).resolves.toEqual({ playing: false, behindComing: undefined });
  const moments = await figure.evaluate((node: Figure) => node.moments);
  await expect.poll(() => position(figure)).toMatchObject({ step: moments[3]?.step });
});

async function expectNoOverlap(figure: Locator, width: number): Promise<void> {
  const edges = await figure.locator('.figure-controls :is(button, a, .stepper > span):visible').evaluateAll((all) =>
    all.flatMap((node) => {
      const { left, right } = node.getBoundingClientRect();
      return [Math.round(left), Math.round(right)];
    }),
  );
  expect(edges).toEqual(edges.toSorted((a, b) => a - b));
  expect(edges.at(-1)).toBeLessThan(width + 8);
}

test.for([
  [680, 14, true],
  [680, 40, false],
  [336, 4, true],
  [336, 9, false],
  [280, 2, false],
  [280, 40, false],
] as const)(
  'at %i px, %i captions have marks: %s; and no control overlaps another',
  async ([width, count, hasMarks]) => {
    const { figure, button } = await open('rest="2"', writes(count), { width });
    await button('Step by step').waitFor();
    await expect.poll(() => figure.getByText(`${count} steps`).isVisible()).toBe(!hasMarks);
    await expectNoOverlap(figure, width);
    await button('Step by step').click();
    await button('Next').click();
    await expect.poll(() => figure.getByText(`2 of ${count}`).isVisible()).toBe(!hasMarks);
    await expect.poll(async () => (await marks(figure)).length).toBe(hasMarks ? count : 0);
    await expectNoOverlap(figure, width);
  },
);

test.for([false, true])('a timeline is wide enough to drag, or gives way to the count; touch: %s', async (hasTouch) => {
  const { page, figure } = await open('start="2"', writes(12), { width: 260, hasTouch });
  const timeline = figure.getByRole('slider');
  await figure.getByText('2 of 12').waitFor();
  await timeline.waitFor({ state: 'hidden' });
  const isUsable = () => timeline.evaluateAll((all) => all.every((node) => node.clientWidth >= 40));
  for (let width = 260; width <= 336; width += 4) {
    await page.addStyleTag({ content: `main { width: ${width}px !important }` });
    await expect.poll(isUsable, { message: `${width} px` }).toBe(true);
  }
  await timeline.waitFor();
});

test('the count has the published numbers', async () => {
  const { figure } = await open('start="3" end="11"', writes(12), { width: 336 });
  await figure.getByText('3 of 11').waitFor();
});

test.each([
  ['one caption', '', 'elect S1\n> S1 leads.'],
  ['no controls', 'controls="none"', STORY],
  ['the layout of a lesson', 'layout="lesson" height="500"', STORY],
])('a figure with %s has no Next', async (_, attributes, text) => {
  const { figure, caption } = await open(`start="1" ${attributes}`, text);
  await expect.poll(caption).toBe('S1 leads.');
  await expect.poll(() => figure.locator('.stepper').count()).toBe(0);
});

test('a playable story invites a tap only at its end, and Back to the story returns to the interrupted caption', async () => {
  const { figure, button, caption } = await open('start="1" allow="crash write"');
  const invitation = figure.getByText('Tap a server');
  await button('Next').click();
  await expect.poll(caption).toBe(CAPTIONS[1]);
  await expect.poll(() => invitation.count()).toBe(0);
  await button('Write').click();
  await expect.poll(caption).not.toBe(CAPTIONS[1]);
  await button('Back to the story').click();
  await expect.poll(caption).toBe(CAPTIONS[1]);
  await button('Step 5').click();
  await invitation.waitFor();
  await figure.locator('[data-server="2"]').click();
  await expect.poll(caption).toContain('You crashed S2');
  await button('Back to the story').click();
  await expect.poll(caption).toBe(CAPTIONS[4]);
});

test('an exercise of three captions invites a tap at once', async () => {
  const { figure } = await open('start="1" allow="crash"', writes(3));
  await figure.getByText('Tap a server').waitFor();
});

test('a name is underlined in the colour of its role, and pointing at it marks its server in every view', async () => {
  const { page, figure, button } = await open('start="2" style="--raft-leader: rgb(1, 92, 3)"');
  const name = (text: string) => figure.locator('[part="caption"]').getByText(text, { exact: true });
  await expect.poll(() => styleOf(name('S1'), 'text-decoration-color')).toBe('rgb(1, 92, 3)');
  await expect.poll(() => styleOf(name('S2'), 'text-decoration-line')).toBe('underline');
  const pointed = () =>
    figure
      .locator('[data-pointed]')
      .evaluateAll((all: HTMLElement[]) => all.map(({ dataset }) => dataset.server ?? dataset.who ?? dataset.mention));
  await name('S2').hover();
  await expect.poll(pointed).toEqual(['2', '2', '2']);
  await page.mouse.move(0, 0);
  await expect.poll(pointed).toEqual([]);
  await button('Next').click();
  await expect.poll(() => name('S1').getAttribute('data-look')).toBe('crashed');
  await expect.poll(() => faults(page)).toEqual([]);
});

test('a name has the colour that the page gives the caption, also under the pointer', async () => {
  const { page, figure } = await open('start="2" style="--raft-follower: #eee"');
  await page.addStyleTag({ content: '::part(caption) { background: #1d3b8b; color: rgb(255, 255, 1) }' });
  const name = figure.locator('[part="caption"]').getByText('S2', { exact: true });
  await expect.poll(() => styleOf(name, 'color')).toBe('rgb(255, 255, 1)');
  await name.hover();
  await expect.poll(() => name.getAttribute('data-pointed')).toBe('');
  await expect.poll(() => styleOf(name, 'color')).toBe('rgb(255, 255, 1)');
});

test.for(['flex', 'grid'])('a caption with display: %s is one run of text, also after a move', async (display) => {
  const { page, figure } = await open('start="2" allow="crash"');
  await page.addStyleTag({ content: `::part(caption) { display: ${display} }` });
  const rendered = () => figure.locator('[part="caption"]').innerText();
  await expect.poll(rendered).toBe(CAPTIONS[1]);
  await figure.locator('[data-server="2"]').click();
  await expect.poll(rendered).toMatch(/^You crashed S2.+$/);
});

test('the title stays in view only with its view, and is text', async () => {
  const title = '<b>The leader</b> fails';
  const { figure, button } = await open('', `title ${title}\n${STORY}`);
  const part = figure.locator('[part="title"]');
  const height = () => figure.evaluate((node: HTMLElement) => node.offsetHeight);
  const before = await height();
  await expect.poll(() => part.getAttribute('class')).toBe('opening');
  await button('Step by step').click();
  await expect.poll(() => part.getAttribute('class')).toBe('visually-hidden');
  await figure.evaluate((node) => node.setAttribute('show', 'title ring logs caption'));
  await expect.poll(() => part.allTextContents()).toEqual([title]);
  await expect.poll(() => part.getAttribute('class')).toBe('figure-title');
  await expect.poll(height).toBe(before + 26);
});

test('a page can lay the caption over the servers, and put the title last', async () => {
  const { page, figure } = await open('show="title ring logs caption" start="2"', `title A crash\n${STORY}`);
  await page.addStyleTag({ content: '::part(caption) { position: absolute; inset: 0 } ::part(title) { order: 1 }' });
  const partOnTop = () =>
    figure.getByRole('button', { name: /^S1, / }).evaluate((server) => {
      const { x, y, width, height } = server.getBoundingClientRect();
      return (server.getRootNode() as ShadowRoot).elementFromPoint(x + width / 2, y + height / 2)?.part.value;
    });
  await expect.poll(partOnTop).toBe('caption');
  const topOf = async (part: string) => (await figure.locator(`[part="${part}"]`).boundingBox())?.y ?? Number.NaN;
  await expect.poll(() => topOf('title')).toBeGreaterThan(await topOf('toolbar'));
});

test('Play, Back and Next follow the published colours', async () => {
  const theme = '--raft-accent: rgb(1, 2, 3); --raft-raised: rgb(4, 5, 6); --raft-line-strong: rgb(7, 8, 9)';
  const { button } = await open(`start="2" style="${theme}"`);
  await expect.poll(() => styleOf(button('Next'), 'background-color')).toBe('rgb(1, 2, 3)');
  await expect.poll(() => styleOf(button('Play'), 'color')).toBe('rgb(1, 2, 3)');
  await expect.poll(() => styleOf(button('Previous caption'), 'background-color')).toBe('rgb(4, 5, 6)');
  await expect.poll(() => styleOf(button('Previous caption'), 'border-top-color')).toBe('rgb(7, 8, 9)');
});

test.for(['playground', 'caption', 'toolbar'])('a page can raise the part %s above its header', async (part) => {
  const { page } = await open('start="2"');
  const cover = 'position: fixed; inset: 0; margin: 0; width: auto; height: auto; max-width: none; max-height: none';
  await page.addStyleTag({ content: `h1 { ${cover}; z-index: 9 } ::part(${part}) { ${cover}; z-index: 10 }` });
  await expect.poll(() => page.evaluate(() => document.elementFromPoint(20, 20)?.localName)).toBe('raft-playground');
});

const LAYERED = [
  ['scenario="figure-8" allow', '.log-cell'],
  ['scenario="figure-8" controls="full"', '.scenario-tools summary'],
  ['controls="full" tour', '.tour-card'],
  ['challenge="lose-a-write"', '.play-bar button'],
] as const;

test.for(LAYERED.flatMap((one) => [380, 700, 1250].map((width) => [...one, width] as const)))(
  'with %s, %s and all else pass under a header with z-index: 1 at %i px',
  async ([attributes, last, width]) => {
    const { page, figure } = await open('', STORY, { width, viewport: { width: 1366, height: 900 }, returning: false });
    await figure.evaluate((node, added) => {
      node.outerHTML = `<raft-playground ${added}></raft-playground>`;
    }, attributes);
    await figure.locator(last).first().waitFor({ state: 'attached' });
    await page.addStyleTag({ content: 'h1 { position: fixed; inset: 0; z-index: 1; margin: 0 }' });
    const above = () =>
      figure.evaluate(({ shadowRoot }) =>
        [...(shadowRoot?.querySelectorAll('*') ?? [])].flatMap((node) => {
          const { x, y, width, height } = node.getBoundingClientRect();
          const topmost = document.elementFromPoint(x + width / 2, y + height / 2);
          return topmost?.localName === 'raft-playground' ? node.getAttribute('class') : [];
        }),
      );
    await expect.poll(above).toEqual([]);
  },
);

test.for([1, 2])('with %i captions, the timeline is one line', async (count) => {
  const { figure } = await open('', writes(count));
  const edges = () =>
    figure.locator('.story-track rect').evaluateAll((all) => {
      const boxes = all.map((bar) => bar.getBoundingClientRect()).filter(({ width }) => width > 0);
      return new Set(boxes.map(({ top, bottom }) => `${top} ${bottom}`)).size;
    });
  await expect.poll(edges).toBe(1);
});

test('the whole figure passes under a header with z-index: 1', async () => {
  const { page, figure } = await open('start="2" show="sequence"');
  const name = figure.getByText('S2', { exact: true }).first();
  await name.waitFor();
  await page.addStyleTag({ content: 'h1 { position: fixed; inset: 0; z-index: 1; margin: 0 }' });
  const topmost = () =>
    name.evaluate((node) => {
      const { x, y, width, height } = node.getBoundingClientRect();
      return document.elementFromPoint(x + width / 2, y + height / 2)?.localName;
    });
  await expect.poll(topmost).toBe('h1');
});
