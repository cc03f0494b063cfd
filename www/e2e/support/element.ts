// What the tests ask of the element on a page: its real parts, found as a reader finds them.

import type { Locator, Page } from 'playwright-core';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { findTab, layoutOf, type TabSet } from '../../src/store/tabs.js';
import { followBarLink } from './site-bar.js';

export interface Position {
  step: number;
  headStep: number;
  timeMs: number;
  branch: number;
  violations: number;
  messages: number;
  statuses: number[];
  roles: number[];
  hash: string;
}

/** Waits until the element has its cluster. */
export async function ready(page: Page, selector = 'raft-playground'): Promise<Locator> {
  const element = page.locator(selector);
  await element.scrollIntoViewIfNeeded();
  // A cluster needs no picture, so it is not looked for only when the browser makes one.
  await page.waitForFunction((wanted) => document.querySelector<RaftPlayground>(wanted)?.cluster != null, selector, {
    polling: 20,
  });
  return element;
}

/** Waits until a recorded figure has its cluster, which it is asked to load. */
export async function live(page: Page, selector = 'raft-playground'): Promise<Locator> {
  await page.waitForFunction(() => customElements.get('raft-playground') !== undefined);
  await page.locator(selector).evaluate((node: RaftPlayground) => node.live());
  return ready(page, selector);
}

/** The wasm modules that a page has asked for. */
export const wasmOf = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    performance.getEntriesByType('resource').flatMap(({ name }) => (name.endsWith('.wasm') ? name : [])),
  );

/** Goes to the Sandbox or the Lab, by the site's bar or by the element's own switch. */
export async function openLayout(element: Locator, layout: TabSet): Promise<void> {
  const shown = element.locator(`.playground[data-layout="${layout}"]`);
  if (await shown.isVisible()) return;
  const own = element.locator(`.layout-switch [data-layout="${layout}"]`);
  if (await own.isVisible()) await own.click();
  else await followBarLink(element.page(), layout === 'lab' ? /^(Lab|实验室)$/ : /^(Sandbox|沙盒)$/);
  await shown.waitFor();
}

/** Opens Share, and unfolds its exports, pictures and HTML. */
export async function openExports(element: Locator): Promise<void> {
  await openPanel(element, 'share');
  const groups = element.getByRole('dialog', { name: /^(Share|分享)$/ }).locator('details');
  await groups.first().waitFor();
  for (const group of await groups.all())
    if ((await group.getAttribute('open')) === null) await group.locator('summary').click();
}

/** Opens a tab in whichever layout has it, the share dialog, or the list of messages. */
export async function openPanel(element: Locator, name: string): Promise<void> {
  if (name === 'share') {
    if (!(await element.locator('.share-sheet').isVisible())) await element.locator('[data-do="share"]').click();
    return;
  }
  if (await element.locator('.share-sheet').isVisible()) await element.locator('[data-do="closeShare"]').click();
  const tab = findTab(name === 'messages' ? 'inspect' : name);
  if (!tab) throw new Error(`there is no panel ${name}`);
  await openLayout(element, layoutOf(tab));
  await element.locator(`[data-panel="${tab}"]`).click();
  if (name !== 'messages') return;
  const list = element.locator('details.messages');
  if ((await list.getAttribute('open')) === null) await list.locator('summary').click();
}

/** Clicks a control. If it is in a menu of the action bar or the transport, that is opened first. */
export async function clickControl(element: Locator, selector: string): Promise<void> {
  const control = element.locator(selector);
  const opener = await control.evaluate((node) =>
    node.closest('.popup')?.previousElementSibling?.getAttribute('data-do'),
  );
  if (opener && !(await control.isVisible())) await element.locator(`[data-do="${opener}"]`).click();
  await control.click();
}

/** Opens the request form: by the value beside Write where there is one, and otherwise from More. */
export async function openRequestForm(element: Locator): Promise<void> {
  await element.locator('[data-do="write"]').waitFor();
  const option = element.getByRole('button', { name: /^(Edit the request|编辑请求)/ });
  if (await option.isVisible()) await option.click();
  else await clickControl(element, '[data-sheet="request"]');
}

/** Whether its top and bottom edges are on the screen, and uncovered. */
export const isInView = (part: Locator): Promise<boolean> =>
  part.evaluate((node) => {
    const { x, width, top, bottom } = node.getBoundingClientRect();
    const root = node.getRootNode() as ShadowRoot;
    return [top + 1, bottom - 1].every((y) => node.contains(root.elementFromPoint(x + width / 2, y)));
  });

/** What Ctrl+C would copy from a field. */
export const selectedText = (field: Locator): Promise<string> =>
  field.evaluate((node: HTMLInputElement) =>
    node.matches(':focus') ? node.value.slice(node.selectionStart ?? 0, node.selectionEnd ?? 0) : '',
  );

/** The panel that can be seen. */
export const shownPanel = (element: Locator): Locator => element.locator('.panel:not([hidden])');

export function position(element: Locator): Promise<Position> {
  return element.evaluate((node: RaftPlayground) => {
    if (!node.cluster) throw new Error('no cluster');
    const { header, servers } = node.cluster.frame();
    return {
      step: header.step,
      headStep: header.headStep,
      timeMs: header.timeMs,
      branch: header.branch,
      violations: header.violations,
      messages: header.messages,
      statuses: servers.map(({ status }) => status),
      roles: servers.map(({ role }) => role),
      hash: node.cluster.stateHash(),
    };
  });
}

/** Keeps back what a page fetches from there, until the function that this resolves to is called. */
export async function holdBack(page: Page, address: string): Promise<() => void> {
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(address, async (route) => {
    await released;
    await route.continue();
  });
  return release;
}

/** Waits until what a page has been asked to draw is there: some views draw in the next frame, or in the one after a resize. */
export function drawn(page: Page): Promise<void> {
  return page.evaluate(
    () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done)))),
  );
}

/** Plays as fast as it goes until the element stops by itself. */
export async function playToTheEnd(element: Locator): Promise<void> {
  await element.evaluate((node: RaftPlayground) => node.setAttribute('speed', '1000'));
  await element.locator('[data-do="play"]').click();
  await element.page().waitForFunction((node) => !(node as RaftPlayground).playing, await element.elementHandle());
}

/** Tabs until what has the focus, inside the element or not, matches. */
export async function tabTo(page: Page, selector: string): Promise<void> {
  for (let i = 0; i < 80; i++) {
    await page.keyboard.press('Tab');
    const found = await page.evaluate((wanted) => {
      const focus = document.activeElement?.shadowRoot?.activeElement ?? document.activeElement;
      return focus?.matches(wanted) ?? false;
    }, selector);
    if (found) return;
  }
  throw new Error(`Tab never reaches ${selector}`);
}
