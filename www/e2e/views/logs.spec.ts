// The logs: aligned by index however long they are, with marks, snapshots and conflicts, by mouse and by keyboard.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faultsIn } from '../support/axe.js';
import { drawn, openExports, position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { saved } from '../support/saving.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

async function open(path: string, options = {}): Promise<void> {
  ({ page, problems } = await site.visit(path, { reducedMotion: 'reduce', ...options }));
  element = await ready(page);
  await element.locator('[data-do="logDetails"]').click();
}

/** More than 10,000 entries on every server, and one on the leader alone. */
async function openLong(options = {}): Promise<void> {
  await open('#servers=5&seed=42', options);
  await element.evaluate((node: Element) => {
    const { cluster } = node;
    if (!cluster) throw new Error('no cluster');
    node.pause();
    cluster.runUntil({ type: 'leader' });
    const leader = cluster.frame().servers.find(({ role }) => role === 3)?.id ?? 1;
    for (let i = 0; i < 10_000; i++) {
      cluster.propose(leader, `x=${i}`);
      if (i % 100 === 99) cluster.advance(60);
    }
    cluster.advance(300);
    cluster.propose(leader, 'last=1');
    node.refresh();
  });
  await expect.poll(() => cells().count()).toBeGreaterThan(0);
}

/** Figure 7 at the moment when its leader is elected. */
async function openFigure7(options = {}): Promise<void> {
  await open('#scenario=figure-7', options);
  await element.evaluate((node: Element) => {
    node.pause();
    node.cluster?.runScript();
    const elected = node.cluster?.markers().findLast(({ kind }) => kind === 'leader');
    node.cluster?.seek((elected?.step ?? 0) + 1);
    node.refresh();
  });
  await expect.poll(() => element.locator('.entry.conflict').count()).toBeGreaterThan(0);
}

const cells = () => element.locator('.log-cell');
const jump = (name: string) => element.locator(`[data-jump="${name}"]`);
const detail = () => element.locator('.log-detail').innerText();
const indexes = async () => (await element.locator('.log-view .index:not(.corner-cell)').allInnerTexts()).map(Number);
const focused = () =>
  element.evaluate((node) => (node.shadowRoot?.activeElement as HTMLElement | null)?.dataset.at ?? null);
/** Where it stands: `hover` may scroll it somewhere else before, and then other entries are there. */
const point = async (cell: Locator) => {
  const { x, y, width, height } = (await cell.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
  await page.mouse.move(x + width / 2, y + height / 2);
};
const lastIndex = () =>
  element.evaluate((node: Element) => Math.max(...(node.cluster?.frame().servers ?? []).map((one) => one.lastIndex)));

test('10,000 entries are a few cells, and the scrollbar reaches the first and the last', async () => {
  await openLong();
  const last = await lastIndex();
  expect(last).toBeGreaterThan(10_000);
  await expect.poll(indexes).toContain(last);
  const count = await cells().count();
  expect(count).toBeLessThan(5 * 30);
  const scroller = element.locator('.log-scroller');
  await expect.poll(() => scroller.evaluate((node) => node.scrollLeft)).toBeGreaterThan(10_000);
  await scroller.evaluate((node) => node.scrollTo({ left: node.scrollWidth / 2 }));
  await expect.poll(async () => Math.abs(((await indexes())[0] ?? 0) - last / 2)).toBeLessThan(30);
  await expect.poll(() => cells().count()).toBe(count);
  await scroller.evaluate((node) => node.scrollTo({ left: 0 }));
  await expect.poll(async () => (await indexes())[0]).toBe(1);
  // The reader looks at the start: the logs may grow, this stays.
  await element.evaluate((node: Element) => {
    node.cluster?.advance(200);
    node.refresh();
  });
  await expect.poll(async () => (await indexes())[0]).toBe(1);
  expect(problems).toEqual([]);
});

test('the end stays in view when the logs get more room', async () => {
  await openLong();
  const last = await lastIndex();
  const resize = async (width: string) => {
    await element.locator('.log-view').evaluate((node, to) => {
      node.style.width = to;
      // With a layout before the next frame, the browser reports its own scrolling before the new size.
      return node.clientWidth;
    }, width);
    await drawn(page);
  };
  for (const width of ['250px', '', '250px']) await resize(width);
  await expect.poll(indexes).toContain(last);
});

test('100,000 entries are as few cells, and both ends are one key away', async () => {
  // One server: what others would do takes long, and changes nothing about the view.
  await open('#servers=1&seed=42');
  await element.evaluate((node: Element) => {
    const { cluster } = node;
    if (!cluster) throw new Error('no cluster');
    cluster.runUntil({ type: 'leader' });
    for (let i = 0; i < 100_000; i++) {
      cluster.propose(1, `x=${i}`);
      if (i % 5_000 === 4_999) cluster.advance(60);
    }
    cluster.advance(300);
    node.refresh();
  });
  // The first entry is the one with which the leader begins.
  const last = 100_001;
  await expect.poll(indexes).toContain(last);
  const count = await cells().count();
  expect(count).toBeLessThan(30);
  await jump('end').click();
  await expect.poll(focused).toMatch(new RegExp(`^\\d:${last}:`));
  await expect.poll(detail).toMatch(/index 100001: term 1, x=99999, committed/);
  await page.keyboard.press('Home');
  await expect.poll(focused).toMatch(/^\d:1:1$/);
  await expect.poll(async () => (await indexes())[0]).toBe(1);
  await page.keyboard.press('ArrowRight');
  await expect.poll(detail).toMatch(/index 2: term 1, x=0, committed/);
  await page.keyboard.press('End');
  await expect.poll(focused).toContain(`:${last}:`);
  await expect.poll(() => cells().count()).toBe(count);
  expect(problems).toEqual([]);
});

test('jumps go to an index, to the commit and to the end; an index that is not there changes nothing', async () => {
  await openLong();
  const last = await lastIndex();
  await element.locator('.log-jumps input').fill('5000');
  await element.locator('.log-jumps input').press('Enter');
  await expect.poll(focused).toMatch(/^\d:5000:5000$/);
  await expect.poll(detail).toMatch(/S\d, index 5000: term 1, x=4998, committed, applied, on disk/);
  await element.locator('.log-jumps input').fill('1000000');
  await element.locator('.log-jumps button[type="submit"]').click();
  await expect.poll(detail).toBe(`The logs go from index 1 to ${last + 1}.`);
  await expect.poll(indexes).toContain(5_000);
  await jump('end').click();
  await expect.poll(focused).toMatch(new RegExp(`^\\d:${last}:`));
  await expect.poll(detail).toContain('not committed');
  await jump('commit').click();
  await expect.poll(focused).toMatch(new RegExp(`^\\d:${last - 1}:`));
  await expect.poll(detail).toContain('its commitIndex');
  await expect.poll(() => jump('conflict').isDisabled()).toBe(true);
});

test('keys move from cell to cell, and the run stays where it is', async () => {
  await openLong();
  const { step } = await position(element);
  const last = await lastIndex();
  await jump('end').click();
  await expect.poll(focused).not.toBeNull();
  await page.keyboard.press('Home');
  await expect.poll(focused).toMatch(/^\d:1:1$/);
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('PageDown');
  const [first = 0] = await indexes();
  const visible = (await indexes()).length;
  await expect.poll(focused).toContain(`:${2 + visible}:`);
  expect(first).toBe(3);
  await page.keyboard.press('End');
  await expect.poll(focused).toContain(`:${last}:`);
  const server = Number((await focused())?.split(':')[0]);
  await page.keyboard.press(server === 1 ? 'ArrowDown' : 'ArrowUp');
  await expect.poll(focused).toBe(`${server === 1 ? 2 : server - 1}:${last}:${last}`);
  await page.keyboard.press('Enter');
  await expect
    .poll(() => element.locator('.inspector h3').innerText())
    .toContain(`Server ${server === 1 ? 2 : server - 1}`);
  await expect.poll(async () => (await position(element)).step).toBe(step);
  expect(problems).toEqual([]);
});

test('what is not committed can be asked about', async () => {
  await openLong();
  await jump('end').click();
  await element.locator('[data-do="why-not"]').click();
  await expect.poll(() => element.locator('[data-panel="events"]').getAttribute('aria-selected')).toBe('true');
});

test('conflicts with the leader are hatched and named, and the first one is found', async () => {
  await openFigure7();
  await jump('conflict').click();
  await expect.poll(focused).toBe('7:4:4');
  await expect.poll(detail).toMatch(/S7, index 4: term 2, 2, .*conflict: leader S1 has term 4 here/);
  const at = (place: string) => element.locator(`[data-at="${place}"]`);
  await point(at('7:5:5'));
  await expect.poll(detail).toContain('S7, index 5');
  await expect.poll(() => at('2:5:5').locator('.conflict').count()).toBe(0);
  const hatch = await at('7:5:5')
    .locator('.entry')
    .evaluate((node) => getComputedStyle(node).backgroundImage);
  expect(hatch).toContain('repeating-linear-gradient');
  await page.keyboard.press('End');
  await point(at('5:12:12'));
  await expect.poll(detail).toContain('extra: the log of leader S1 ends at 10');
  await expect.poll(() => element.locator('[data-at="2:11:11"] .log-mark.next').count()).toBe(1);
  expect(problems).toEqual([]);
});

test('while nobody leads, the logs are compared with the most up-to-date one', async () => {
  await openFigure7();
  const place = async () => [
    await element.locator('.log-scroller').boundingBox(),
    await element.locator('.logs').boundingBox(),
  ];
  const before = await place();
  await element.evaluate((node: Element) => {
    node.cluster?.stepBack(2);
    node.refresh();
  });
  await expect.poll(() => element.locator('.log-reference').innerText()).toBe('with S5, latest log');
  await expect.poll(place).toEqual(before);
  // S5 has the entries of term 7, which no other server has.
  await jump('conflict').click();
  await expect.poll(focused).toBe('7:4:4');
  await expect.poll(detail).toContain('conflict: S5 has term 4 here');
  // What a leader knows is explained below, and stands nowhere else.
  await expect.poll(() => element.locator('.log-mark.match').count()).toBe(1);
});

test('short logs zoom to fit from index 1, and no text is cut, on a laptop and on a phone', {
  tags: 'quick',
}, async () => {
  await openFigure7();
  await expect.poll(() => element.locator('[data-who="7"]').innerText()).toBe('(f) S7');
  for (const width of [1366, 390]) {
    await page.setViewportSize({ width, height: 800 });
    await expect
      .poll(() => element.locator('.log-scroller').evaluate((node) => node.scrollWidth - node.clientWidth))
      .toBe(0);
    await expect.poll(async () => (await indexes()).slice(0, 12)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
    const overflows = await element
      .locator('.entry')
      .evaluateAll((nodes) => nodes.map((node) => node.scrollWidth - node.clientWidth));
    expect(Math.max(...overflows)).toBe(0);
  }
});

test('a snapshot is one cell with its last index and term', async () => {
  await open('#scenario=snapshot-is-the-table');
  await element.evaluate((node: Element) => {
    node.pause();
    node.cluster?.runScript();
    for (const { id, lastApplied, lastIncludedIndex } of node.cluster?.frame().servers ?? [])
      if (lastApplied > lastIncludedIndex && id !== 2) node.cluster?.snapshot(id);
    node.cluster?.advance(500);
    node.refresh();
  });
  await element.locator('.log-jumps input').fill('1');
  const blocks = element.locator('.entry.compacted');
  if ((await blocks.count()) === 0) {
    await element.locator('.log-scroller').evaluate((node) => node.scrollTo({ left: 0 }));
    await expect.poll(() => blocks.count()).toBeGreaterThan(0);
  }
  const included = await element.evaluate((node: Element) =>
    (node.cluster?.frame().servers ?? []).map(({ lastIncludedIndex }) => lastIncludedIndex),
  );
  for (const text of await blocks.allInnerTexts()) expect(included).toContain(Number(/\d+/.exec(text)?.[0]));
});

test('the table says how large it is and where each cell stands', async () => {
  await openLong();
  const grid = element.locator('[role="grid"]');
  const last = await lastIndex();
  await expect.poll(() => grid.getAttribute('aria-colcount')).toBe(String(last + 2));
  await expect.poll(() => grid.getAttribute('aria-rowcount')).toBe('6');
  const cell = element.locator(`[data-at="1:${last - 1}:${last - 1}"]`);
  await expect.poll(() => cell.getAttribute('aria-colindex')).toBe(String(last));
  await expect.poll(() => cell.ariaSnapshot()).toMatch(/gridcell "term 1, .*committed/);
  await expect.poll(() => element.locator('.log-cell[tabindex="0"]').count()).toBe(1);
});

test('the end of long logs stays in view when the page gets narrow', async () => {
  await openLong({ viewport: { width: 1280, height: 800 } });
  await page.setViewportSize({ width: 360, height: 800 });
  await expect.poll(async () => (await indexes()).length).toBeLessThan(10);
  await expect.poll(indexes).toContain(await lastIndex());
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
});

for (const width of [360, 1280]) {
  test(`axe finds no fault in logs with conflicts, ${width} px`, async () => {
    await openFigure7({ viewport: { width, height: 800 } });
    await jump('conflict').click();
    await expect.poll(() => faultsIn(element.locator('.logs'))).toEqual([]);
  });
}

test('logs that are drawn while nobody can see them are whole when they come into view', async () => {
  await open('#scenario=figure-7');
  await element.evaluate((node: Element) => {
    node.pause();
    node.style.display = 'none';
    node.setAttribute('lang', 'zh');
  });
  await expect.poll(() => element.locator('[data-panel="events"]').textContent()).toBe('事件');
  await element.evaluate((node: Element) => {
    node.style.display = '';
  });
  await expect.poll(() => element.locator('.who-button').count()).toBe(7);
});

test('it speaks Chinese, too', async () => {
  await open('#scenario=figure-7', { locale: 'zh-CN' });
  await expect.poll(() => jump('commit').innerText()).toBe('提交处');
  await jump('end').click();
  await expect.poll(detail).toMatch(/^S\d，索引 \d+：/);
});

test('the logs of 25 servers scroll, and all of them are in a figure', async () => {
  await open('#servers=25&seed=1');
  await element.evaluate((node: Element) => node.cluster?.advance(1_000));
  await expect.poll(() => element.locator('.entry.committed').count()).toBe(25);
  await openExports(element);
  const { bytes } = await saved(element.locator('[data-figure="logs.svg"]'));
  expect(bytes.toString().match(/>no-op</g)).toHaveLength(25);
});

/**
 * S1 is the leader and is cut off. It appends one entry, and the next leader appends `writes`. Details is open, so the
 * columns are not even.
 */
async function openDiverged(writes: number): Promise<void> {
  await open('#servers=5&seed=42', { viewport: { width: 1366, height: 660 } });
  await element.evaluate((node: Element, count) => {
    const { cluster } = node;
    if (!cluster) throw new Error('no cluster');
    node.pause();
    cluster.seek(0);
    cluster.timeout(1);
    cluster.advance(300);
    cluster.partition([[1], [2, 3, 4, 5]]);
    cluster.propose(1, 'x=0');
    cluster.advance(1_500);
    const leader = cluster.frame().servers.findLast(({ role }) => role === 3)?.id ?? 1;
    for (let i = 1; i <= count; i++) cluster.propose(leader, `x=${i}`);
    cluster.advance(300);
    node.refresh();
  }, writes);
  await expect.poll(indexes).toContain(writes + 2);
}

test('cells narrow to their terms before any is hidden', async () => {
  await openDiverged(11);
  await expect.poll(indexes).toEqual(Array.from({ length: 14 }, (_, i) => i + 1));
});

test('a log that ends before the window says where, and a jump and the keys reach its conflict', async () => {
  await openDiverged(60);
  await expect.poll(() => element.locator('.log-note').allTextContents()).toEqual(['← ends at 2']);
  await expect.poll(() => faultsIn(element.locator('.logs'))).toEqual([]);
  await jump('conflict').click();
  await expect.poll(detail).toMatch(/S1, index 2: term 1, x=0, .*conflict/);
  await page.keyboard.press('ArrowRight');
  await expect.poll(focused).toBe('1:3:3');
  await page.keyboard.press('End');
  await expect.poll(focused).toBe('1:62:62');
  expect(problems).toEqual([]);
});

test('an overwritten entry leaves no hole in the other logs', async () => {
  await openDiverged(1);
  await element.evaluate((node: Element) => {
    node.cluster?.heal();
    node.cluster?.advance(500);
    node.refresh();
  });
  // A highlight keeps this grid without the letters that Details puts between the entries.
  await element.evaluate((node) => node.setAttribute('highlight', '#1'));
  await element.locator('[data-do="logDetails"]').click();
  await element.locator('[data-at="1:2:2"] .overwritten').waitFor();
  const gaps = () =>
    element.locator('[data-at^="2:"] .entry.committed').evaluateAll((entries) => {
      const boxes = entries.map((entry) => entry.getBoundingClientRect());
      return boxes.slice(1).map(({ left }, i) => Math.round(left - (boxes[i]?.right ?? 0)));
    });
  await expect.poll(gaps).toEqual([4, 4]);
});
