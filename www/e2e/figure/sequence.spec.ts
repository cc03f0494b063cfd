// The view `sequence` in a playing figure.

import { expect, test } from 'vitest';
import { recordFigure, toDataUrl } from '../../src/publish/record-figure.js';
import { openPost } from '../support/baked-post.js';
import { useSite } from '../support/harness.js';

type Figure = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
const source = 'elect S1\n> One.\nwrite x = 1\n> Two.\ncrash S1\nelect S2\n> Three.';
const show = 'sequence caption';

async function open(attributes: string) {
  const { page, problems } = await site.visit('about:blank', { alone: true });
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
    <script type="module" src="raft-playground.js"></script>
    <main style="width: 360px"><raft-playground show="${show}" ${attributes}></raft-playground></main>`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}post.html`);
  const figure = page.locator('raft-playground');
  const present = figure.locator('.sequence-view [aria-current]');
  await present.waitFor();
  const rows = () => figure.locator('.sequence-view li .visually-hidden').allTextContents();
  const hasWasm = () =>
    page.evaluate(() => performance.getEntriesByType('resource').some(({ name }) => name.endsWith('.wasm')));
  return { figure, present, rows, hasWasm, problems };
}

test('a recorded figure needs no engine, and keeps the present row in view', async () => {
  const recorded = await toDataUrl(await recordFigure({ source, show }, { allEvents: false }));
  const { figure, present, rows, hasWasm, problems } = await open(`source="${source}" recorded="${recorded}"`);
  const isInView = () =>
    present.evaluate((row) => {
      const view = row.closest('.sequence-view') as Element;
      const { top, bottom } = row.getBoundingClientRect();
      const header = (view.firstElementChild as Element).getBoundingClientRect();
      const fits = view.scrollWidth <= view.clientWidth;
      return fits && top >= header.bottom - 1 && bottom <= view.getBoundingClientRect().bottom + 1;
    });
  await expect.poll(() => present.textContent()).toContain('commitIndex = 3');
  // The last caption stands only below the diagram, and no row follows it.
  await expect.poll(rows).toEqual(expect.arrayContaining(['One.', 'Two.']));
  await expect.poll(rows).not.toContain('Three.');
  await expect.poll(() => figure.locator('.sequence-view li.future').count()).toBe(0);
  await expect.poll(isInView).toBe(true);
  await figure.evaluate((it: Figure) => it.goTo(1));
  await expect.poll(() => present.textContent()).toContain('commitIndex = 1');
  await expect.poll(rows).not.toContain('One.');
  await expect.poll(isInView).toBe(true);
  await figure.locator('[data-do="play"]').click();
  await expect.poll(() => figure.locator('.sequence-view li:not(.future)', { hasText: 'put x = 1' }).count()).toBe(1);
  await expect(figure.evaluate((it: Figure) => it.poster())).resolves.toContain('put x = 1');
  await expect.poll(async () => [await hasWasm(), problems]).toEqual([false, []]);

  const live = await open(`source="${source}"`);
  await figure.evaluate((it: Figure) => it.goTo(3));
  await expect.poll(() => present.textContent()).toContain('commitIndex = 3');
  const expected = await rows();
  await expect.poll(live.rows).toEqual(expected);
  await expect.poll(live.hasWasm).toBe(true);
});

test("the package's recording of a scenario shows the fields that it has", async () => {
  const { rows, hasWasm } = await open('scenario="first-election" recorded');
  await expect
    .poll(async () => (await rows()).join())
    .toMatch(/RequestVote\(term=1, candidateId=.*AppendEntries\(term=1, prevLogIndex=0, len/);
  await expect.poll(hasWasm).toBe(false);
});

test('in print, the caption follows the whole diagram', { tags: 'chromium' }, async () => {
  const { figure } = await open(`source="${source}"`);
  await figure.page().emulateMedia({ media: 'print' });
  const isBelow = async () => {
    const row = await figure.locator('.sequence-view li').last().boundingBox();
    const caption = await figure.locator('.captions-slot').boundingBox();
    return row && caption && caption.y >= row.y + row.height;
  };
  await expect.poll(isBelow).toBe(true);
});

test.for([680, 336])('at %i px, the figure and its poster open on a whole row', async (width) => {
  const text = `show ${show}\n${source}`;
  const page = await openPost(site, text, width);
  await page.locator('.sequence-view [aria-current]').waitFor();
  const hiddenPx = () =>
    page.locator('.sequence-view').evaluate((view) => {
      const { bottom } = (view.firstElementChild as Element).getBoundingClientRect();
      const rows = [...view.querySelectorAll('li')].map((row) => row.getBoundingClientRect());
      return [view.scrollTop > 0, Math.round(bottom - Number(rows.find((row) => row.bottom > bottom + 1)?.top))];
    });
  await expect.poll(hiddenPx).toEqual([true, 0]);

  const poster = await openPost(site, text, width, '');
  const clipped = () =>
    poster.locator('.raft-sequence > span:visible').evaluate((view) => {
      const { bottom } = (view.firstElementChild as Element).getBoundingClientRect();
      return [...view.querySelectorAll('text')].flatMap((node) => {
        const box = node.getBoundingClientRect();
        return box.top < bottom - 1 && box.bottom > bottom + 1 ? node.textContent : [];
      });
    });
  await expect.poll(clipped).toEqual([]);
});
