// Between its captions, a figure holds still. two-painters.spec.ts compares it with its poster.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { openPost } from '../support/baked-post.js';
import { useSite } from '../support/harness.js';

const site = useSite();

/** `; ` separates lines, and `>` is a caption. */
const STORIES = {
  failover: 'servers 3; allow crash write; elect S1; >; write x = 1; >; crash S1; >; elect S2; >',
  joint:
    'servers X1 Y1 Z1; elect X1; write x = 1; >; add Z2 as learner; >; change X1 Y1 Z2 nowait; wait for replication; >; crash Z1 Z2; >; write x = 2; >; restart Z2; >',
  snapshot:
    'servers 3; elect S1; write x = 1; crash S3; >; write y = 2; write x = 3; >; snapshot S1; >; restart S3 nowait; wait for InstallSnapshot; >; wait 200ms; write y = 4; >',
  split:
    'servers 5; elect S1; write x = 1; >; partition S1 S2 | S3 S4 S5; write x = 2 to S1 nowait; wait 30ms; >; elect S3; >; write x = 3 to S3 as B; >; heal; >; wait 200ms; >',
  vote: 'servers 5; elect S1; >; crash S1; wait 100ms; >; split-vote S2 S3 | S4 S5; >; wait for timeout; >; wait for leader; >',
};
const CASES = Object.entries(STORIES).flatMap(([name, story]) => [680, 336].map((width) => ({ name, story, width })));

function textOf(story: string): string {
  let number = 0;
  return story.replaceAll('; ', '\n').replaceAll('>', () => `> Caption ${++number}.`);
}

async function goTo(page: Page, number: number): Promise<void> {
  await page.locator('.log-cell').first().waitFor();
  await page.locator('raft-playground').evaluate((node: RaftPlayground, to) => node.goTo(to), number);
  await page.locator('[part="caption"]', { hasText: `Caption ${number}.` }).waitFor();
}

const centres = (page: Page, selector: string) =>
  page.locator(`${selector}:visible`).evaluateAll((all) =>
    all.map((node) => {
      const { x, y, width, height } = node.getBoundingClientRect();
      return { text: node.textContent, x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
    }),
  );

/** The labels that touch a wall, another label, a server or its timer. */
const collisions = (page: Page) =>
  page.locator('svg.ring').evaluate((ring) => {
    const labels = [...ring.querySelectorAll('.pill, .line-of-label, .bubble, .name-tag, .quorum-key, .timer-key')].map(
      (node) => {
        const { x, y, width, height } = node.getBoundingClientRect();
        // The box of a text is higher than its letters.
        const inset = node.localName === 'text' ? 2 : 0;
        return { text: node.textContent?.trim(), box: new DOMRect(x, y + inset, width, height - 2 * inset) };
      },
    );
    const lines = [...ring.querySelectorAll<SVGGeometryElement>('.wall > path, .timer')].flatMap((line) =>
      Array.from({ length: line.getTotalLength() / 2 }, (_, i) => {
        const { x, y } = line.getPointAtLength(2 * i).matrixTransform(line.getScreenCTM() as DOMMatrix);
        return { text: line.getAttribute('class'), box: new DOMRect(x, y) };
      }),
    );
    return labels.flatMap(({ text, box: a }, i) =>
      [...labels.slice(i + 1), ...lines]
        .filter(({ box: b }) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
        .map((other) => `${text} touches ${other.text}`),
    );
  });

test.for(CASES)('$name at $width px: nothing moves, and no label touches anything', async ({ story, width }) => {
  const page = await openPost(site, textOf(story), width);
  const last = story.split('>').length - 1;
  // Configurations have their words while those fit, so their columns narrow as the log grows.
  const indexes = story === STORIES.joint ? '' : ', .log-view .index';
  // The text of a row's head begins with the role.
  const places = async () =>
    (await centres(page, `:is(.ring .name, .who-button${indexes})`)).map((one) => ({
      ...one,
      text: one.text.split(' ').at(-1),
    }));
  await goTo(page, last);
  const final = await places();
  for (let number = 1; number <= last; number++) {
    await goTo(page, number);
    expect(final).toEqual(expect.arrayContaining(await places()));
    await expect(collisions(page)).resolves.toEqual([]);
    const servers = await page.locator('[data-server]').count();
    await expect
      .poll(() =>
        page
          .locator('.pill.term')
          .getByText(/^term \d$/)
          .count(),
      )
      .toBe(servers);
  }
});

test('an overwritten command stays for one caption, and an answer after its server crashes, without its line', {
  tags: 'quick',
}, async () => {
  const page = await openPost(site, textOf(`${STORIES.split}; crash S3; >`), 336);
  const struck = () => page.locator('.log-cell .overwritten').allTextContents();
  const answers = () => page.locator('[data-client-mark="B"]').count();
  await goTo(page, 5);
  await expect.poll(struck).toEqual(['x=2', 'x=2']);
  await goTo(page, 6);
  await expect.poll(struck).toEqual([]);
  await expect.poll(answers).toBe(1);
  const lines = await page.locator('.client-line').count();
  await goTo(page, 7);
  await expect.poll(() => page.locator('.client-line').count()).toBe(lines - 1);
  await expect.poll(answers).toBe(1);
});

test.for([
  ['', 3, ['election timer', 'heartbeat timer']],
  ['crash S1', 2, ['election timer']],
] as const)('with "%s", %i timers are drawn, and the legend names their kinds', async ([line, count, kinds]) => {
  const text = `servers 3\nelect S1\n${line}\n> The arcs are timers.`;
  const poster = await openPost(site, text, 680, '');
  await expect
    .poll(() => poster.locator('.raft-poster text:visible', { hasText: 'timer' }).allTextContents())
    .toEqual(kinds);
  await expect
    .poll(() => poster.locator('.raft-poster path[d*="a"][stroke-opacity]:visible').count())
    .toBe(count + kinds.length);
  const page = await openPost(site, text, 680);
  await expect.poll(() => page.locator('.timer:not([stroke-dasharray^="0.0"])').count()).toBe(count);
  await expect.poll(() => page.locator('.timer-key text').allTextContents()).toEqual(kinds);
});
