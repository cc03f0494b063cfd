// Hundreds of messages: while they fly they are painted, and still each of them can be used.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { openPanel, ready } from './element.js';
import { type Site, useSite } from './harness.js';
import { tap } from './pointing.js';
import { saved } from './saving.js';

type Playground = HTMLElementTagNameMap['raft-playground'];

/** So long a way and so many heartbeats that some three hundred messages are in flight. */
const CLUSTER = {
  servers: 9,
  seed: 1,
  options: { electionTimeoutMs: [20_000, 40_000], heartbeatMs: 20 },
  network: { latencyMs: [370, 390] },
};

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

/** Opens the crowd, which plays so slowly that nothing runs away. */
async function open(options: Parameters<Site['visit']>[1] = {}): Promise<void> {
  ({ page, problems } = await site.visit('#servers=3', options));
  element = await ready(page);
  await element.evaluate(async (node: Playground, cluster) => {
    const words = { en: 'Crowd', zh: 'Crowd' };
    const opened = new Promise((resolve) => node.addEventListener('ready', resolve, { once: true }));
    node.load({ version: 1, id: 'crowd', title: words, question: words, cluster, script: [] });
    await opened;
    node.cluster?.act({ type: 'timeout', server: 1 });
    node.cluster?.runUntil({ type: 'leader' });
    node.cluster?.advance(3_000);
    node.setAttribute('speed', '0.01');
    node.refresh();
  }, CLUSTER);
}

async function play(): Promise<void> {
  await element.evaluate((node: Playground) => node.play());
  await expect.poll(() => hidden().count(), { timeout: 20_000 }).toBeGreaterThan(200);
}

const hidden = () => element.locator('[data-message] > g[display="none"]');

/** Where messages pass each other half-way between two servers. */
async function between(a: number, b: number): Promise<{ x: number; y: number }> {
  const boxes = await Promise.all([a, b].map((id) => element.locator(`[data-server="${id}"] .shape`).boundingBox()));
  const [one, other] = boxes.map((box) => ({
    x: (box?.x ?? 0) + (box?.width ?? 0) / 2,
    y: (box?.y ?? 0) + (box?.height ?? 0) / 2,
  })) as [{ x: number; y: number }, { x: number; y: number }];
  return { x: (one.x + other.x) / 2, y: (one.y + other.y) / 2 };
}

test('what is painted looks like the elements that it stands for', async () => {
  await open({ viewport: { width: 1280, height: 900 } });
  await play();
  await expect.poll(() => element.locator('.timer.painted').count()).toBe(9);
  // Before any picture is taken: for that, styles are put into the page, and Firefox reports them as what the policy forbids.
  expect(problems).toEqual([]);
  const ring = element.locator('.ring-view');
  // Between two dots, Firefox moves a canvas to the nearer one and leaves a drawing where it is.
  await ring.evaluate((node: HTMLElement) => {
    scrollTo(0, 0);
    node.style.top = `${-(node.getBoundingClientRect().top % 1)}px`;
  });
  const step = await element.evaluate((node: Playground) => {
    node.pause();
    const { step = 0 } = node.cluster?.frame().header ?? {};
    node.cluster?.seek(0);
    node.refresh();
    return step;
  });
  await expect.poll(() => element.locator('[data-message]').count()).toBe(0);
  const empty = await ring.screenshot();
  await element.evaluate((node: Playground, step) => node.cluster?.seek(step), step);
  await play();
  // The quorum of the last commit is looked for bit by bit, which takes a clock.
  await element.locator('.ring .shared').first().waitFor({ state: 'attached' });
  // From now on it plays, but no time passes.
  await page.evaluate(() => {
    const now = performance.now();
    performance.now = () => now;
  });
  // A worker paints, and its picture comes when it comes.
  let painted = empty;
  const isPainted = async () => {
    const before = painted;
    painted = await ring.screenshot();
    return painted.equals(before) ? difference(empty, painted) : 0;
  };
  await expect.poll(isPainted).toBeGreaterThan(0.06);
  await element.evaluate((node: Playground) => node.pause());
  await expect.poll(() => hidden().count()).toBe(0);
  await expect.poll(async () => difference(painted, await ring.screenshot())).toBeLessThan(0.01);
});

test('in a pause, painted messages become elements a part at a time', async () => {
  await open();
  await play();
  const parts = await element.evaluate(
    (node: Playground) =>
      new Promise<number[]>((resolve) => {
        const messages = node.shadowRoot?.querySelector('.ring .messages') as Element;
        const count = () => messages.querySelectorAll('[data-message] > [display="none"]').length;
        const parts: number[] = [];
        let left = count();
        new MutationObserver(() => {
          parts.push(left - count());
          left = count();
          if (left === 0) resolve(parts);
        }).observe(messages, { subtree: true, attributeFilter: ['display'] });
        node.pause();
      }),
  );
  expect(Math.max(...parts)).toBeLessThan(200);
});

test('a message that flies is pointed at and chosen with a click', { tags: 'quick' }, async () => {
  await open();
  await play();
  const { x, y } = await between(1, 5);
  // Until it has met one: on a busy machine it may have flown on before it is looked for, or before the click.
  let moves = 0;
  const isChosen = async () => {
    await page.mouse.move(x + (moves++ % 2), y);
    if ((await element.locator('[data-message]:hover').count()) > 0) await page.mouse.click(x, y);
    return element.locator('[data-message].selected').count();
  };
  await expect.poll(isChosen).toBe(1);
  await expect.poll(() => element.locator('.inspector [data-act="drop"]').count()).toBe(1);
  expect(problems).toEqual([]);
});

test('a message that flies is chosen with a finger', async () => {
  await open({ hasTouch: true });
  await play();
  const { x, y } = await between(1, 5);
  const ring = element.locator('.ring-view');
  const box = await ring.boundingBox();
  await tap(ring, { x: x - (box?.x ?? 0), y: y - (box?.y ?? 0) });
  await expect.poll(() => element.locator('[data-message].selected').count()).toBe(1);
  expect(problems).toEqual([]);
});

test('a message that flies is reached and chosen with the keyboard', async () => {
  await open();
  await play();
  // The last message before the links is the youngest, which has a long way to go.
  await element.locator('[data-link="1 2"]').focus();
  await page.keyboard.press('ArrowUp');
  const focused = element.locator('[data-message]:focus');
  await expect.poll(() => focused.locator('.target').isVisible()).toBe(true);
  expect(await focused.getAttribute('aria-label')).toMatch(/from server \d to \d/);
  await page.keyboard.press('Enter');
  await expect.poll(() => element.locator('[data-message].selected').count()).toBe(1);
  expect(problems).toEqual([]);
});

test('a figure that is saved while they fly has them all', async () => {
  await open();
  await play();
  await openPanel(element, 'share');
  const { bytes } = await saved(element.locator('.share-sheet [data-figure="ring.svg"]'));
  expect(bytes.toString().match(/<path /g)?.length).toBeGreaterThan(400);
  expect(problems).toEqual([]);
});

test('with reduced motion they stand still as elements', async () => {
  await open({ reducedMotion: 'reduce' });
  await element.evaluate((node: Playground) => node.play());
  await page.waitForTimeout(500);
  expect(await hidden().count()).toBe(0);
  expect(await element.locator('canvas.motion').count()).toBe(0);
});

/** The part of all dots that clearly differ. */
function difference(one: Buffer, other: Buffer): Promise<number> {
  return page.evaluate(
    async (pictures) => {
      const [a, b] = await Promise.all(
        pictures.map(async (picture) => {
          const bytes = Uint8Array.from(atob(picture), (byte) => byte.charCodeAt(0));
          const image = await createImageBitmap(new Blob([bytes], { type: 'image/png' }));
          const pen = new OffscreenCanvas(image.width, image.height).getContext('2d');
          pen?.drawImage(image, 0, 0);
          return pen?.getImageData(0, 0, image.width, image.height).data ?? new Uint8ClampedArray();
        }),
      );
      let different = 0;
      for (let i = 0; i < (a?.length ?? 0); i += 4) {
        const away = [0, 1, 2].map((c) => Math.abs((a?.[i + c] ?? 0) - (b?.[i + c] ?? 0)));
        if (Math.max(...away) > 96) different++;
      }
      return (4 * different) / (a?.length ?? 1);
    },
    // As text: numbers go to a page one by one, which takes seconds.
    [one, other].map((picture) => picture.toString('base64')),
  );
}

test('the button answers before hundreds of messages are drawn again, and they are right after it', async () => {
  await open();
  await play();
  const button = element.locator('[data-do="play"]');
  const atOnce = await button.evaluate((node: HTMLButtonElement) => {
    node.click();
    const ring = (node.getRootNode() as ShadowRoot).querySelector('.ring');
    return { label: node.title, hidden: ring?.querySelectorAll('[data-message] > g[display="none"]').length ?? 0 };
  });
  expect(atOnce.label).toBe('Play');
  expect(atOnce.hidden).toBeGreaterThan(200);
  await expect.poll(() => hidden().count()).toBe(0);
  expect(problems).toEqual([]);
});

test('servers that are picked in quick succession are all picked, and a button that goes leaves the focus beside it', async () => {
  await open({ reducedMotion: 'reduce' });
  await expect.poll(() => element.locator('[data-message]').count()).toBeGreaterThan(200);
  await element.locator('[data-server="1"]').press('p');
  await element.locator('.ring.picking').waitFor();
  await element.locator('[data-server]').evaluateAll((servers) => {
    for (const server of servers.slice(1, 4)) server.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  });
  await page.keyboard.press('Enter');
  await expect.poll(() => element.locator('.link.cut').count()).toBe(3 * 6);
  await element.locator('.faults [data-act="heal"]').press('Enter');
  await expect.poll(() => element.locator('.link.cut').count()).toBe(0);
  await expect.poll(() => element.locator('.faults :focus:enabled').count()).toBe(1);
});
