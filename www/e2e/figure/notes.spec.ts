// An author's notes and the option `hide`, in a page.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { openPost } from '../support/baked-post.js';
import { useSite } from '../support/harness.js';

const site = useSite();

const STORY = `servers 3
hide legend
rest 1
elect S1
note S1 <b>leads</b>
> S1 is elected.
write x = 1 nowait
wait for AppendEntries to S2
note AppendEntries:S1>S2 Store it
> S1 sends the entry.`;

const figure = (page: Page) => page.locator('raft-playground');
const drawn = (page: Page, text: string) => page.locator('.view text', { hasText: text }).count();

for (const view of ['rows', 'ring'])
  for (const width of [680, 360])
    test(`the notes of baked "${view}" change with the caption, are spoken, and move nothing at ${width} px`, {
      tags: view === 'rows' && width === 360 ? 'quick' : [],
    }, async () => {
      const page = await openPost(site, `show ${view} caption\n${STORY}`, width, '');
      await expect.poll(() => page.locator('.raft-poster text:visible', { hasText: '<b>leads</b>' }).count()).toBe(1);
      const box = await figure(page).boundingBox();
      await page.addScriptTag({ type: 'module', url: 'raft-playground.js' });
      await expect.poll(() => drawn(page, '<b>leads</b>')).toBe(1);
      await page.getByRole('button', { name: 'Next', exact: true }).click();
      await expect.poll(() => drawn(page, 'Store it')).toBe(1);
      await expect.poll(() => drawn(page, 'leads')).toBe(0);
      await expect
        .poll(() => page.locator('[data-slot="live"]').textContent())
        .toContain('S1 sends the entry. AppendEntries S1 → S2: Store it');
      await expect.poll(() => page.getByRole('img', { name: 'S1 → S2: Store it' }).count()).toBe(1);
      await expect.poll(() => figure(page).boundingBox()).toEqual(box);
    });

const openEmbed = async (options: Record<string, string>) =>
  (await site.visit(`embed.html#${new URLSearchParams(options)}`)).page;

test('hide is an option of embed.html, and a change of the attribute keeps the moment', async () => {
  const page = await openEmbed({
    script: 'servers 3\nelect S1\n> One.\nwrite x = 1\n> Two.',
    show: 'rows caption',
    hide: 'S3',
  });
  await expect.poll(() => drawn(page, 'Not shown: S3')).toBe(1);
  await figure(page).evaluate((node: RaftPlayground) => node.goTo(2));
  await figure(page).evaluate((node) => node.setAttribute('hide', 'on-mobile'));
  await expect.poll(() => page.locator('.rows-view [part~="node"]').count()).toBe(3);
  await expect.poll(() => page.locator('p.caption').textContent()).toBe('Two.');
});

test('a ring that is not baked reserves the room of its notes', async () => {
  const heightOf = async (script: string) => {
    const page = await openEmbed({ script, show: 'ring caption' });
    await expect.poll(() => drawn(page, 'Leader')).toBe(1);
    return figure(page).evaluate((node) => node.clientHeight);
  };
  const plain = await heightOf(STORY.replace(/^note.*/gm, ''));
  await expect(heightOf(STORY)).resolves.toBe(plain + 46);
});

const NOTED_ROWS = `elect S1
write balance = 100 as alice
note S1 the leader
> One.
partition S1 S2 | S3 S4 S5
note S2#2 committed
> Two.
elect S3
note S3 wins term 2
note S4 votes for S3
> Three.
write balance = 250 as bob to S3
note S5#4 stored
> Four.`;

test.for(['source', 'src'])('rows from "%s" reserve a lane for each noted server of the story', async (attribute) => {
  const page = await openEmbed({ script: 'servers 3', show: 'rows caption' });
  await page.route('**/story.raft', (route) => route.fulfill({ body: NOTED_ROWS }));
  await expect.poll(() => drawn(page, 'Follower')).toBe(3);
  await page.evaluate(
    ([name, text]) => {
      const element = document.createElement('raft-playground');
      element.setAttribute(name, name === 'src' ? 'story.raft' : text);
      element.setAttribute('show', 'rows caption');
      element.setAttribute('start', '4');
      document.body.replaceChildren(element);
    },
    [attribute, NOTED_ROWS] as const,
  );
  await expect.poll(() => drawn(page, 'stored')).toBe(1);
  const hiddenPx = () => page.locator('.rows-view').evaluate((view) => view.scrollHeight - view.clientHeight);
  await expect.poll(hiddenPx).toBe(0);
});

test('a note on a message does not move to a later one', async () => {
  const script = `servers 3
elect S1
wait for heartbeat to S2
note AppendEntries:S1>S2 this one is lost
> Does S2 start an election?
drop heartbeat to S2
wait for heartbeat to S2
wait 1ms
> No, the next heartbeat arrives.`;
  const page = await openEmbed({ script, show: 'ring caption', start: '1' });
  await expect.poll(() => drawn(page, 'this one is lost')).toBe(1);
  await figure(page).evaluate((node: RaftPlayground) => node.seek((node.moments[1]?.step ?? 0) - 1));
  await expect.poll(() => drawn(page, 'this one is lost')).toBe(0);
});
