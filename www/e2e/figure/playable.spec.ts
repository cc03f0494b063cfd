// Figures with `allow`. consumers/playable.spec.ts has a baked page, and src/moves the sentences.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { Cluster } from '../../src/engine.js';
import { recordFigure, toDataUrl } from '../../src/publish/record-figure.js';
import { faultsIn } from '../support/axe.js';
import { useSite } from '../support/harness.js';

type Figure = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
const TEXT = 'servers 5\nelect S1\nwrite x = 1\n> S1 leads.\npartition S1 | S2 S3 S4 S5\n> S1 is alone.';
const LIVE = `source="${TEXT}" rest="1"`;
const recorded = async () => `${LIVE} recorded="${await toDataUrl(await recordFigure({ source: TEXT }))}"`;

async function open(attributes: string, prepare?: (page: Page) => Promise<unknown>) {
  const { page, problems } = await site.visit('about:blank', { alone: true, reducedMotion: 'reduce' });
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
    <script type="module" src="raft-playground.js"></script>
    <main><raft-playground home="./" ${attributes}></raft-playground><a href="#raft:2">later</a></main>`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.addInitScript(() => {
    const events: string[] = [];
    Object.assign(globalThis, { events });
    for (const type of ['ready', 'error', 'move'])
      document.addEventListener(type, ({ detail }: Event & { detail?: { kind?: string; code?: string } }) =>
        events.push(detail?.kind ?? detail?.code ?? type),
      );
  });
  await prepare?.(page);
  await page.goto(`${site.url}post.html`);
  const events = () => page.evaluate(() => (globalThis as unknown as { events: string[] }).events);
  await expect.poll(events).not.toEqual([]);
  const figure = page.locator('raft-playground');
  return {
    page,
    problems,
    events,
    figure,
    caption: () => figure.locator('[part="caption"]').textContent(),
    server: (id: number) => figure.locator(`.ring [data-server="${id}"]`),
    button: (move: string) => figure.locator(`[data-move="${move}"]`),
    isPlaying: () => figure.evaluate((it: Figure) => it.playing),
  };
}

const withMotion = (page: Page) => page.emulateMedia({ reducedMotion: 'no-preference' });

test('a move ends the script and the loop, plays until the cluster settles, and is in the Open link', async () => {
  const { figure, server, caption, events, isPlaying, problems } = await open(`${LIVE} allow loop end="2"`, withMotion);
  await expect.poll(() => server(1).getAttribute('aria-label')).toMatch(/^Crash: /);
  await server(1).press('Enter');
  await expect.poll(caption).toMatch(/^You crashed S1\. S\d is the new leader, and still has x = 1\.$/);
  await expect.poll(isPlaying).toBe(false);
  await expect
    .poll(() => figure.locator('[data-slot="live"]').textContent())
    .toMatch(/You crashed S1.*new leader, and still has x = 1\.$/);
  await expect.poll(() => server(1).getAttribute('aria-label')).toMatch(/^Restart: /);
  const linked = async () => {
    const cluster = await Cluster.fromLink(new URL(String(await figure.locator('a.open').getAttribute('href'))).hash);
    cluster.advance(1_000);
    const state = [cluster.inspect(1).status, cluster.frame().hasBadLink];
    cluster.dispose();
    return state;
  };
  await expect.poll(linked).toEqual(['crashed', false]);
  await expect.poll(async () => [await events(), problems]).toEqual([['ready', 'crash'], []]);
});

test('a move that cuts a press short says so, and the next move does not', async () => {
  const source = 'servers 3\nallow all\nbutton Add S4: add S4\nelect S1';
  const { figure, button, caption } = await open(`source="${source}" rest`, withMotion);
  await button('read').click();
  await expect.poll(caption).toMatch(/^Read/);
  // In one task, so that the press cannot finish in between.
  await figure.evaluate(({ shadowRoot }) => {
    for (const move of ['button', 'write']) shadowRoot?.querySelector<HTMLElement>(`[data-move="${move}"]`)?.click();
  });
  await expect.poll(caption).toMatch(/^Write.*The earlier press of “Add S4” was cut short\./);
  await button('read').click();
  await expect.poll(caption).toMatch(/^Read(?!.*cut short)/);
});

test.for(['live', 'recorded'])('Reset, goTo, playTo and a link discard the moves of a %s figure', async (kind) => {
  const { page, figure, button, caption, problems } = await open(`${kind === 'live' ? LIVE : await recorded()} allow`);
  const ways: [() => Promise<unknown>, string][] = [
    [() => figure.evaluate((it: Figure) => it.goTo(2)), 'S1 is alone.'],
    [() => button('reset').click(), 'S1 leads.'],
    [() => figure.evaluate((it: Figure) => it.playTo(2)), 'S1 is alone.'],
    [() => page.getByText('later').click(), 'S1 is alone.'],
  ];
  for (const [discard, expected] of ways) {
    await button('write').click();
    await expect.poll(() => button('reset').isDisabled()).toBe(false);
    await expect.poll(caption).toMatch(/^Write x = 2: /);
    await expect.poll(() => figure.evaluate((it: Figure) => it.moments.map(({ number }) => number))).toEqual([1, 2]);
    await discard();
    await expect.poll(caption).toBe(expected);
  }
  expect(problems).toEqual([]);
});

test.for(['live', 'recorded'])('without a move, Reset returns a %s figure to its opening', async (kind) => {
  const style = 'style="--raft-line-strong: rgb(7, 8, 9)"';
  const { figure, button, caption } = await open(
    `${kind === 'live' ? LIVE : await recorded()} allow rest="1" ${style}`,
  );
  const reset = button('reset');
  await expect.poll(() => reset.isDisabled()).toBe(true);
  await expect.poll(() => reset.evaluate((it) => getComputedStyle(it).borderTopColor)).toBe('rgb(7, 8, 9)');
  await figure.evaluate((it: Figure) => it.goTo(2));
  await expect.poll(caption).toBe('S1 is alone.');
  await figure.evaluate((it) => it.addEventListener('momentchange', () => it.setAttribute('data-changed', 'yes')));
  await reset.click();
  await expect.poll(caption).toBe('S1 leads.');
  await expect.poll(() => figure.getAttribute('data-changed')).toBe('yes');
  await expect.poll(() => reset.isDisabled()).toBe(true);
});

test('the moves outlast other views and another language, and the figure has no buttons in print', {
  tags: 'chromium',
}, async () => {
  const { page, figure, server, button, caption, isPlaying } = await open(`${await recorded()} allow controls="none"`);
  await server(2).click();
  await expect.poll(caption).toMatch(/^You crashed S2/);
  await expect.poll(isPlaying).toBe(false);
  await expect(faultsIn(figure)).resolves.toEqual([]);
  await figure.evaluate((it: Figure) => Object.assign(it, { lang: 'zh' }).setAttribute('show', 'ring caption'));
  await expect.poll(caption).toMatch(/^你让 S2 宕机了/);
  await page.emulateMedia({ media: 'print' });
  await button('write').waitFor({ state: 'hidden' });
});

test('a hundred quick taps are all made', async () => {
  const { figure, server, button, caption, isPlaying, problems } = await open(`${LIVE} allow`, withMotion);
  await server(5).click();
  await expect.poll(caption).toMatch(/^You crashed S5/);
  await server(1).evaluate((mark) => {
    for (let taps = 0; taps < 100; taps++) mark.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  });
  const crashes = (it: Figure) => it.cluster?.lastEvents({ kinds: ['crashed'], limit: 100 }).length;
  await expect.poll(() => figure.evaluate(crashes)).toBe(51);
  await expect.poll(isPlaying).toBe(false);
  await button('write').click();
  await expect.poll(caption).toBe('Write x = 2: confirmed. 4 of 5 servers have a copy.');
  await button('reset').click();
  await expect.poll(async () => [await caption(), problems]).toEqual(['S1 leads.', []]);
});

test('a move that cannot be made is disabled, and says why', async () => {
  const { figure, button, events } = await open('source="servers 1\nelect S1\nallow partition"');
  await expect.poll(() => button('partition').getAttribute('aria-disabled')).toBe('true');
  await button('partition').click({ force: true });
  await figure.getByText('A partition needs at least three servers').waitFor();
  await expect.poll(events).toEqual(['ready']);
});

test('with saveData, the first tap loads the engine, and moves wait for it', async () => {
  const waiting: (() => Promise<void>)[] = [];
  const { figure, server, button, caption } = await open(`${await recorded()} allow`, async (page) => {
    await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
    await page.route('**/*.wasm', (route) => void waiting.push(() => route.continue()));
  });
  await server(1).hover();
  expect(waiting).toEqual([]);
  await server(1).click();
  await figure.locator('[data-server="1"][data-queued]').waitFor();
  await button('write').click();
  await expect.poll(() => waiting.length).toBe(1);
  await waiting[0]?.();
  await expect.poll(caption).toBe('Write x = 2: confirmed. 4 of 5 servers have a copy.');
});

test('without the engine, the figure says so and still plays its recording', async () => {
  const refuse = (page: Page) => page.route('**/*.wasm', (route) => route.abort());
  const { figure, server, caption, events } = await open(`${await recorded()} allow`, refuse);
  await server(1).click();
  await figure.getByText('The simulator did not load').waitFor();
  await expect.poll(events).toEqual(['ready', 'crash', 'reset', 'loadFailed']);
  await figure.locator('[data-moment="2"]').click();
  await expect.poll(caption).toBe('S1 is alone.');
});

test.for([
  ['scenario="figure-8" recorded allow="crush"', 'did you mean "crash"'],
  ['scenario="figure-8" allow show="logs caption"', 'add ring to show'],
  ['scenario="figure-8" allow compare', 'with compare'],
  ['allow controls="full"', 'with controls="full"'],
] as const)('%s is refused with the reason', async ([attributes, reason]) => {
  const { figure } = await open(attributes);
  await expect.poll(() => figure.locator('.fatal').first().textContent()).toContain(reason);
});

test('embed.html takes allow for a built-in scenario', async () => {
  const { page } = await site.visit('embed.html?scenario=first-election&recorded&allow=crash');
  await page.locator('.takes-taps [data-server="2"]').click();
  await expect.poll(() => page.locator('[part="caption"]').textContent()).toMatch(/^You crashed S2\./);
});

test("after a page's own action, a caption is marked as earlier, and hidden during playback", async () => {
  const { figure, caption } = await open(`source="${TEXT}" show="ring caption" rest="2"`);
  await expect.poll(caption).toBe('S1 is alone.');
  await figure.evaluate((it: Figure) => it.cluster?.heal());
  await figure.locator('.earlier').waitFor();
  await figure.evaluate((it: Figure) => it.play());
  await expect.poll(caption).toBe('');
});

const BUTTONS = `source="servers 3
button 'Add S4': add S4
button 'Replace': change S2 S4 S5
button 'Remove leader': remove leader
elect S1"`;

test('a hundred quick presses break nothing, and a run from load() has no buttons', async () => {
  const { figure, caption, button, events, problems } = await open(BUTTONS, withMotion);
  await expect.poll(() => button('button').allTextContents()).toEqual(['Add S4', 'Replace', 'Remove leader']);
  await button('button').evaluateAll((all: HTMLElement[]) => {
    for (let i = 0; i < 100; i++) all[i % all.length]?.click();
  });
  await expect.poll(caption).toMatch(/^You pressed “Add S4”\. \S/);
  await expect.poll(events).toEqual(['ready', ...Array(100).fill('button')]);
  await expect.poll(() => figure.evaluate((it: Figure) => it.cluster?.violations())).toEqual([]);
  expect(problems).toEqual([]);
  await expect(figure.evaluate((it: Figure) => it.load('servers 5\nelect S2'))).resolves.toBe(true);
  await expect.poll(() => button('button').count()).toBe(0);
});

test.each(['crash S2 S3', 'crash S2; write x = 1'])('Play replays the whole press %j', async (lines) => {
  const { figure, caption, isPlaying } = await open(`allow source="servers 3\nbutton Go: ${lines}\nelect S1\n> Go."`);
  await figure.getByRole('button', { name: 'Go', exact: true }).click();
  await expect.poll(caption).toMatch(/Only 1 of 3|confirmed/);
  const step = () => figure.evaluate((it: Figure) => it.cluster?.frame().header.step);
  const end = await step();
  await figure.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(isPlaying).toBe(false);
  await expect.poll(step).toBe(end);
});

test('on a phone, Reset stays in view in a row of buttons that scrolls', async () => {
  const buttons = [1, 2, 3].map((id) => `button Crash server ${id}: crash S${id}`).join('\n');
  const { figure } = await open(`allow="write partition" source="${buttons}\nelect S1"`, (page) =>
    page.setViewportSize({ width: 390, height: 664 }),
  );
  const rightOf = (name: string) =>
    figure.getByRole('button', { name, exact: true }).evaluate((node) => node.getBoundingClientRect().right);
  await expect.poll(() => rightOf('Partition')).toBeGreaterThan(390);
  await expect.poll(() => rightOf('Reset')).toBeLessThan(390);
});
