// What Playwright can do with a pointer in Chromium alone, in Firefox as well.

import type { Locator, Page } from 'playwright-core';

interface Point {
  x: number;
  y: number;
}

/** Clicks twice on the middle of an element, as one does to open something. */
export function doubleClick(target: Locator): Promise<void> {
  return browserName === 'firefox' ? press(target, 'mouse', 2) : target.dblclick();
}

/** Touches an element with a finger, in its middle or at a place counted from its corner. */
export function tap(target: Locator, position?: Point): Promise<void> {
  return browserName === 'firefox' ? press(target, 'touch', 1, position) : target.tap(position && { position });
}

/**
 * Slides a finger over a page, along a line with these corners. Unlike events that a test makes itself these are
 * the browser's to take: it scrolls, where it may.
 */
export async function slide(page: Page, corners: readonly Point[]): Promise<void> {
  if (browserName === 'firefox') {
    const [first, ...rest] = corners.map(moveTo);
    return perform(page, 'touch', [first, DOWN, ...rest.map((move) => ({ ...move, duration: 50 })), UP]);
  }
  const session = await page.context().newCDPSession(page);
  // The browser takes the finger's speed from these times, which do not depend on how busy the machine is.
  let timestamp = Date.now() / 1000;
  const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', touchPoints: Point[]) => {
    timestamp += 0.005;
    return session.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp });
  };
  for (const [i, { x, y }] of corners.entries()) {
    const from = corners[i - 1];
    if (!from) await touch('touchStart', [{ x, y }]);
    else
      for (const part of [0.2, 0.6, 1])
        await touch('touchMove', [{ x: from.x + (x - from.x) * part, y: from.y + (y - from.y) * part }]);
  }
  await touch('touchEnd', []);
  await session.detach();
}

/** All in one command: Firefox takes clicks for a double click only if they come together. */
async function press(target: Locator, pointerType: 'mouse' | 'touch', times: number, position?: Point): Promise<void> {
  await target.scrollIntoViewIfNeeded();
  const box = await target.boundingBox();
  if (!box) throw new Error('there is nothing to point at');
  const { x, y } = position ?? { x: box.width / 2, y: box.height / 2 };
  const presses = Array.from({ length: times }, () => [DOWN, UP]);
  await perform(target.page(), pointerType, [moveTo({ x: box.x + x, y: box.y + y }), ...presses.flat()]);
}

const DOWN = { type: 'pointerDown', button: 0 };
const UP = { type: 'pointerUp', button: 0 };
const moveTo = ({ x, y }: Point) => ({ type: 'pointerMove', x: Math.round(x), y: Math.round(y) });

async function perform(page: Page, pointerType: 'mouse' | 'touch', actions: unknown[]): Promise<void> {
  const session = sessionOf(page);
  await session.send('input.performActions', {
    context: session.sessionId,
    actions: [{ type: 'pointer', id: pointerType, parameters: { pointerType }, actions }],
  });
}

interface PageSession {
  sessionId: string;
  send(method: string, params: object): Promise<unknown>;
}

/** Not public, as all that speaks WebDriver BiDi. */
function sessionOf(of: Page): PageSession {
  const page = of as unknown as {
    _connection: { toImpl(of: unknown): { delegate: { _session: PageSession } } };
  };
  return page._connection.toImpl(page).delegate._session;
}
