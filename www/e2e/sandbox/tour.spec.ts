// The tour for first-time users: it highlights real controls, and can be skipped and repeated.

import type { BrowserContextOptions, Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faults, faultsIn } from '../support/axe.js';
import { position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();

/** The site does not set the attribute, so the tests do. */
const offerTour = (element: Locator) =>
  element.evaluate((node: Element) => {
    node.setAttribute('tour', '');
    node.reset();
  });

async function firstVisit(options: BrowserContextOptions = {}) {
  const { page, problems } = await site.visit('#sandbox', { reducedMotion: 'reduce', returning: false, ...options });
  const element = await ready(page);
  await offerTour(element);
  return { page, problems, element, card: element.locator('.tour-card') };
}

const comes = (card: Locator) => card.waitFor({ state: 'visible' });

/** What has the focus, inside the element, too. */
const focused = (page: Page) =>
  page.evaluate(() => {
    const inner = document.activeElement?.shadowRoot?.activeElement;
    return inner?.getAttribute('data-do') ?? inner?.tagName ?? document.activeElement?.tagName;
  });

/** How far the frame is from the thing that it is around, in pixels. */
function distance(element: Locator, target: string): Promise<number> {
  return element.evaluate((node: Element, target) => {
    const box = (selector: string) =>
      node.shadowRoot?.querySelector(selector)?.getBoundingClientRect() ?? new DOMRect();
    const thing = box(target);
    const frame = box('.tour-frame');
    return Math.hypot(
      thing.x + thing.width / 2 - frame.x - frame.width / 2,
      thing.y + thing.height / 2 - frame.y - frame.height / 2,
    );
  }, target);
}

/** Whether a click on the middle of a thing would hit it. */
function isOnTop(element: Locator, target: string): Promise<boolean> {
  return element.evaluate((node: Element, target) => {
    const thing = node.shadowRoot?.querySelector(target);
    const { x, y, width, height } = thing?.getBoundingClientRect() ?? new DOMRect();
    const hit = node.shadowRoot?.elementFromPoint(x + width / 2, y + height / 2) ?? null;
    return (thing?.closest('[data-server]') ?? thing)?.contains(hit) ?? false;
  }, target);
}

const CLUSTER = '[data-slot="ring"] .ring-view';
const LEADER = `${CLUSTER} .leader[data-server] .shape`;

const TARGETS = [
  '[data-do="play"]',
  LEADER,
  '.scrubber',
  '[data-panel="rules"]',
  '[data-panel="events"]',
  '[data-do="share"]',
];

test('the tour goes through six real things, forwards and backwards, with the keyboard alone', {
  tags: 'quick',
}, async () => {
  const { page, problems, element, card } = await firstVisit();
  await comes(card);
  await expect.poll(() => card.evaluate((dialog) => dialog.matches(':modal'))).toBe(false);
  const title = () => card.locator('h2').textContent();
  await expect.poll(title).toBe('Run the cluster');
  await expect.poll(() => focused(page)).toBe('H2');
  for (const [i, target] of TARGETS.entries()) {
    await expect.poll(() => card.locator('p').first().textContent()).toContain(`${i + 1} of 6`);
    await expect.poll(() => distance(element, target)).toBeLessThan(2);
    // Nothing lies over the thing, and the card stands beside it.
    await expect.poll(() => isOnTop(element, target)).toBe(true);
    const thing = await element.locator(target).first().boundingBox();
    const box = await card.boundingBox();
    if (!thing || !box) throw new Error('no box');
    expect(box.y >= thing.y + thing.height || box.y + box.height <= thing.y).toBe(true);
    if (i < TARGETS.length - 1) await page.keyboard.press('ArrowRight');
  }
  await page.keyboard.press('ArrowLeft');
  await expect.poll(title).toBe('Ask why');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await expect.poll(() => focused(page)).toBe('tourBack');
  await page.keyboard.press('Enter');
  await expect.poll(title).toBe('Turn off a rule');
  await page.keyboard.press('Escape');
  await expect.poll(() => card.count()).toBe(0);
  await expect.poll(() => focused(page)).toBe('play');
  expect(problems).toEqual([]);
});

for (const viewport of [
  { width: 360, height: 740 },
  { width: 1280, height: 800 },
]) {
  test(`the first card leaves the stage uncovered, ${viewport.width} px`, async () => {
    const { page, element, card } = await firstVisit({ viewport });
    await comes(card);
    await page.evaluate(() => scrollTo(0, 0));
    await expect
      .poll(async () => {
        const ring = await element.locator(CLUSTER).boundingBox();
        const box = await card.boundingBox();
        return (
          ring &&
          box &&
          box.y >= 0 &&
          (box.x >= ring.x + ring.width || box.y >= ring.y + ring.height || box.y + box.height <= ring.y)
        );
      })
      .toBe(true);
  });
}

test.each([
  ['laptop', { viewport: { width: 1366, height: 660 } }],
  ['phone', { viewport: { width: 390, height: 664 }, hasTouch: true }],
])('on a %s, the leader of step 2 can be crashed in place, and shortcuts keep working', async (_, device) => {
  const { page, element, card } = await firstVisit(device);
  await comes(card);
  // What lies on top is in sight as it is: nothing scrolls to bring it up.
  const scrolled = () => page.evaluate(() => scrollY);
  const before = await scrolled();
  // The driver of Firefox scrolls whatever it clicks on to the middle.
  if (browserName === 'firefox') await expect.poll(() => isOnTop(element, '[data-do="tourNext"]')).toBe(true);
  else await card.locator('[data-do="tourNext"]').click({ trial: true });
  await expect.poll(scrolled).toBe(before);
  await card.locator('[data-do="tourNext"]').click();
  await expect.poll(() => distance(element, LEADER)).toBeLessThan(2);
  const leader = (await position(element)).roles.indexOf(3);
  const press = 'hasTouch' in device ? 'tap' : 'click';
  await element.locator(`${CLUSTER} [data-server="${leader + 1}"]`)[press]();
  await element.getByRole('menuitem', { name: 'Crash' })[press]();
  const status = async () => (await position(element)).statuses[leader];
  await expect.poll(status).toBe(1);
  await page.keyboard.press('c');
  await expect.poll(status).toBe(0);
  await element.evaluate((node: Element) => {
    node.cluster?.advance(1_500);
    node.refresh();
  });
  await expect.poll(() => distance(element, LEADER)).toBeLessThan(2);
  await card.locator('[data-do="tourBack"]').click();
  await expect.poll(() => card.locator('h2').textContent()).toBe('Run the cluster');
});

test.each(['en-US', 'zh-CN'])('on a phone in %s, each card is whole, and its subject is in view', async (locale) => {
  const { element, card } = await firstVisit({ viewport: { width: 390, height: 664 }, locale });
  const isInView = async (selector: string) => {
    const [box, seen] = await Promise.all([element.locator(selector).first().boundingBox(), element.boundingBox()]);
    return box && seen && box.y >= seen.y - 1 && box.y + box.height <= seen.y + seen.height + 1;
  };
  const steps = [0, 1, 2, 3, 2, 1, 2, 3, 4, 5];
  for (const [i, step] of steps.entries()) {
    const target = TARGETS[step] as string;
    await expect.poll(() => distance(element, target)).toBeLessThan(2);
    await expect.poll(() => isOnTop(element, target)).toBe(true);
    for (const subject of ['.tour-card', target, ...([0, 1, 2, 4].includes(step) ? [CLUSTER] : [])])
      await expect.poll(() => isInView(subject), { message: `${step}: ${subject}` }).toBe(true);
    await card.locator(`[data-do="${(steps[i + 1] ?? 6) < step ? 'tourBack' : 'tourNext'}"]`).click();
  }
});

test('skipped or finished, it does not come again, but the help sheet brings it back', async () => {
  const { page, element, card } = await firstVisit();
  await comes(card);
  await card.locator('[data-do="skipTour"]').click();
  // Other tabs learn a little later what this one has stored.
  await expect.poll(async () => JSON.stringify(await page.context().storageState())).toContain('raft-playground-tour');
  // A tab of its own, which goes on with nothing.
  const other = await page.context().newPage();
  await other.goto(`${site.url}#sandbox`);
  await offerTour(await ready(other));
  await other.waitForLoadState('networkidle');
  await expect.poll(() => other.locator('.tour-card').count()).toBe(0);
  await other.close();

  await element.locator('[data-do="help"]').click();
  await element.locator('[data-do="takeTour"]').click();
  await comes(card);
  await expect.poll(() => focused(page)).toBe('H2');
  for (const [i] of TARGETS.entries()) {
    await expect.poll(() => card.locator('p').first().textContent()).toContain(`${i + 1} of 6`);
    // By key: the card goes where there is room, and a slow mouse would miss it.
    await card.locator('[data-do="tourNext"]').press('Enter');
  }
  await expect.poll(() => card.count()).toBe(0);
  await expect.poll(() => focused(page)).toBe('help');
});

test('where nothing can be stored it comes once, and choosing another experiment does not repeat it', async () => {
  const { page, problems } = await site.visit('about:blank', { reducedMotion: 'reduce', returning: false });
  await page.addInitScript(() =>
    Object.defineProperty(globalThis, 'localStorage', {
      get() {
        throw new DOMException('forbidden', 'SecurityError');
      },
    }),
  );
  await page.goto(`${site.url}#sandbox`);
  const element = await ready(page);
  const card = element.locator('.tour-card');
  await offerTour(element);
  await comes(card);
  await card.locator('[data-do="skipTour"]').click();
  await page.locator('#experiments').selectOption('servers=3&preset=paper');
  await expect.poll(() => element.evaluate((node: Element) => node.cluster?.scenario().cluster.servers)).toBe(3);
  await expect.poll(() => card.count()).toBe(0);
  expect(problems).toEqual([]);
});

test('without the attribute it is not offered', async () => {
  for (const path of ['#sandbox', '#scenario=figure-8', 'host-page.html']) {
    const { page } = await site.visit(path, { returning: false });
    const card = (await ready(page, '#playground, #split-brain')).locator('.tour-card');
    await page.waitForLoadState('networkidle');
    await expect.poll(() => card.count(), { message: path }).toBe(0);
  }
});

test('it goes on in the other language', async () => {
  const { page, card } = await firstVisit();
  await comes(card);
  await card.locator('[data-do="tourNext"]').press('Enter');
  await page.locator('#language').focus();
  await page.locator('#language').selectOption('zh');
  await expect.poll(() => card.locator('h2').textContent()).toBe('让 Leader 宕机');
  await expect.poll(() => focused(page)).toBe('SELECT');
});

test('it has no accessibility fault that axe can find, and fits into 360 px', async () => {
  const { page, card } = await firstVisit({ viewport: { width: 360, height: 740 } });
  await comes(card);
  for (let i = 0; i < TARGETS.length; i++) {
    const box = await card.boundingBox();
    expect(box && box.x >= 0 && box.x + box.width <= 360).toBe(true);
    // What surrounds the cards is the same for all.
    if (i === 0) await expect.poll(() => faults(page)).toEqual([]);
    if (i === 3) await expect.poll(() => faultsIn(card)).toEqual([]);
    await card.locator('[data-do="tourNext"]').click();
  }
});
