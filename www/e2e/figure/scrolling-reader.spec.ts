// A figure in a long page: when it starts by itself, what a swipe over it does, and what it shows while it rests.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { drawn, position } from '../support/element.js';
import { useSite, type VisitOptions } from '../support/harness.js';
import { slide, tap } from '../support/pointing.js';

const site = useSite();

const STORY = 'servers 3; elect S1; > One.; crash S1; elect S2; > Two.';
const PHONE = { viewport: { width: 390, height: 700 }, hasTouch: true };
const SPACE = '<div style="height: 200vh"></div>';
/** The top of the figure that follows shows by 12 px. */
const ALMOST_A_SCREEN = '<div style="height: calc(100vh - 12px)"></div>';

const markup = (attributes: string, text = STORY): string =>
  `<raft-playground ${attributes} source="${text.replaceAll('; ', '\n')}"></raft-playground>`;

async function open(body: string, options: VisitOptions = {}): Promise<Page> {
  const { page } = await site.visit('about:blank', { reducedMotion: 'no-preference', ...options });
  const head = `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
    <link rel="icon" href="data:,"><script type="module" src="raft-playground.js"></script><body style="margin: 0">`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body: head + body }));
  await page.goto(`${site.url}post.html`);
  return page;
}

const timeOf = (figure: Locator): Promise<number> =>
  figure.evaluate((it: RaftPlayground) => it.cluster?.frame().header.timeMs ?? -1);
const isPlaying = (figure: Locator): Promise<boolean> => figure.evaluate((it: RaftPlayground) => it.playing);

async function expectWaiting(figure: Locator): Promise<void> {
  await expect.poll(() => isPlaying(figure)).toBe(true);
  for (let i = 0; i < 5; i++) await drawn(figure.page());
  await expect(timeOf(figure)).resolves.toBe(0);
}

test.for([300, 3000])('a figure of %i px with autoplay waits until a good part is in view', async (height) => {
  const page = await open(ALMOST_A_SCREEN + markup(`show="ring caption" autoplay height="${height}"`) + SPACE, PHONE);
  const figure = page.locator('raft-playground');
  await expectWaiting(figure);
  await page.evaluate(() => scrollBy(0, 350));
  await expect.poll(() => timeOf(figure)).toBeGreaterThan(0);
});

test('autoplay also waits in a frame', async () => {
  const options = new URLSearchParams({ script: STORY.replaceAll('; ', '\n'), autoplay: '' });
  const frame = `<iframe src="embed.html#${options}" style="border: 0; width: 100%; height: 400px"></iframe>`;
  const page = await open(ALMOST_A_SCREEN + frame + SPACE, PHONE);
  const figure = page.frameLocator('iframe').locator('raft-playground');
  await expectWaiting(figure);
  await page.evaluate(() => scrollBy(0, 350));
  await expect.poll(() => timeOf(figure)).toBeGreaterThan(0);
});

test('play() does not wait for more of the figure', async () => {
  const page = await open(ALMOST_A_SCREEN + markup('show="ring caption" autoplay'), PHONE);
  const figure = page.locator('raft-playground');
  await expectWaiting(figure);
  await figure.evaluate((it: RaftPlayground) => it.play());
  await expect.poll(() => timeOf(figure)).toBeGreaterThan(0);
});

test.for([
  ['', 'Two.'],
  ['start="1"', 'One.'],
])('with reduced motion, an animation without controls and with "%s" opens at "%s"', async ([start, caption]) => {
  const attributes = `show="ring logs caption" autoplay loop controls="none" ${start}`;
  const page = await open(markup(attributes), { reducedMotion: 'reduce' });
  await expect.poll(() => page.locator('[part="caption"]').textContent()).toBe(caption);
  await expect(isPlaying(page.locator('raft-playground'))).resolves.toBe(false);
});

test("with reduced motion, a figure without controls or a loop opens at its start, for the page's own Next", async () => {
  const page = await open(markup('show="ring logs caption" autoplay controls="none"'), { reducedMotion: 'reduce' });
  const figure = page.locator('raft-playground');
  await figure.locator('[part~="node"]').first().waitFor();
  await expect(timeOf(figure)).resolves.toBe(0);
  await figure.evaluate((it: RaftPlayground) => it.playTo(1));
  await expect.poll(() => page.locator('[part="caption"]').textContent()).toBe('One.');
});

test.for([
  ['a figure', 'show="ring caption" start="1"'],
  ['the Sandbox', 'controls="full" loading="eager" start="2"'],
])('on the timeline of %s, a tap and a sideways drag seek, and a swipe only scrolls', async ([, attributes = '']) => {
  const page = await open(markup(attributes) + SPACE, PHONE);
  const figure = page.locator('raft-playground');
  const timeline = figure.locator('input.seek');
  await timeline.waitFor();
  await timeline.evaluate((it) => it.scrollIntoView({ block: 'center' }));
  const box = await timeline.boundingBox();
  if (!box) throw new Error('the timeline is not drawn');
  const at = (part: number) => ({ x: box.x + part * box.width, y: box.y + box.height / 2 });
  const opened = await timeOf(figure);

  await tap(timeline, { x: 0.4 * box.width, y: box.height / 2 });
  await expect.poll(() => timeOf(figure)).not.toBe(opened);
  const tapped = await timeOf(figure);
  await slide(page, [at(0.4), at(0.75)]);
  await expect.poll(() => timeOf(figure)).toBeGreaterThan(tapped);

  const dragged = await position(figure);
  const top = await page.evaluate(() => scrollY);
  await slide(page, [at(0.3), { x: at(0.3).x + 4, y: at(0.3).y - 150 }]);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(top);
  await expect(position(figure)).resolves.toEqual(dragged);
});

test.for(['ring', 'rows'])('while Play rests at a caption, %s has the messages of a paused figure', async (view) => {
  const text = 'elect S5; partition S1 S2 S3 | S4 S5; elect S1; > One.; write x = 2 to S1; > Two.';
  const page = await open(markup(`show="${view} caption" start="1" loop`, text));
  const figure = page.locator('raft-playground');
  await figure.locator('[part~="node"]').first().waitFor();
  const { resting, paused, wasPlaying } = await figure.evaluate(async (it: RaftPlayground) => {
    const countMarks = (): number | undefined => {
      it.refresh();
      return it.shadowRoot?.querySelectorAll('[data-message], .loss, .rows-traffic > *').length;
    };
    await new Promise<void>((resolve) => {
      it.addEventListener('momentchange', (event) => (event as CustomEvent).detail.number === 2 && resolve());
      it.play();
    });
    const whilePlaying = { resting: countMarks(), wasPlaying: it.playing };
    it.pause();
    return { ...whilePlaying, paused: countMarks() };
  });
  expect(wasPlaying).toBe(true);
  expect(resting).toBe(paused);
});

test('in rows, a message that was just sent stays at its sender while Play rests', async () => {
  const text = 'servers 3; elect S1; > One.; write x = 1 nowait; wait 2ms; > Two.; wait for commit; > Three.';
  const page = await open(markup('show="rows caption" start="1"', text));
  const figure = page.locator('raft-playground');
  await figure.locator('[part~="node"]').first().waitFor();
  const { resting, paused } = await figure.evaluate(async (it: RaftPlayground) => {
    const lowestPacket = (): number => {
      it.refresh();
      const packets = [...(it.shadowRoot?.querySelectorAll('[data-message]') ?? [])];
      return Math.max(...packets.map((one) => Number(one.getAttribute('cy'))));
    };
    await new Promise<void>((resolve) => {
      it.addEventListener('momentchange', (event) => (event as CustomEvent).detail.number === 2 && resolve());
      it.play();
    });
    const whilePlaying = lowestPacket();
    it.pause();
    return { resting: whilePlaying, paused: lowestPacket() };
  });
  expect(resting).toBeGreaterThan(0);
  expect(resting).toBeLessThan(paused);
});
