// What a figure shows while it rests at a caption.

import { expect, test } from 'vitest';
import { recordFigure, toDataUrl } from '../../src/publish/record-figure.js';
import { drawn } from '../support/element.js';
import { useSite } from '../support/harness.js';

type Figure = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
const GIVEN = 'logs 1 1 3 3 4 | 1 1 3 | 1 1 2 2 2 2; > S3 differs.; elect S1; > S1 repairs it.';

/** A recorded figure at its first caption. Semicolons separate the lines of its text. */
async function open(lines: string, show = 'ring logs caption', width = 680) {
  const source = lines.replaceAll('; ', '\n');
  const recorded = await toDataUrl(await recordFigure({ source, show }, { allEvents: false }));
  const { page } = await site.visit('about:blank', { alone: true });
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
    <script type="module" src="raft-playground.js"></script>
    <main style="max-width: ${width}px"><raft-playground show="${show}" source="${source}" recorded="${recorded}"></raft-playground></main>`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}post.html`);
  const figure = page.locator('raft-playground');
  await figure
    .locator(show.includes('diagram') ? '.diagram-canvas' : show.includes('ring') ? '[part="node"]' : '.log-cell')
    .first()
    .waitFor();
  const goTo = async (moment: number | string) => {
    await figure.evaluate((it: Figure, to) => it.goTo(to), moment);
    await drawn(page);
  };
  await goTo(1);
  const count = (selector: string) => () => figure.locator(selector).count();
  const picture = () => figure.evaluate((it: Figure) => it.poster());
  return { page, figure, goTo, count, picture };
}

test('a joint entry has its name, and no reply covers a badge', async () => {
  const { figure, count } = await open('servers A B C; elect A; change C D E nowait; wait for replication; > Joint.');
  await expect.poll(() => figure.locator('[data-at="1:4:4"]').innerText()).toMatch(/joint|C_old,new/);
  await expect.poll(count('[data-message]')).toBeGreaterThan(0);
  const covered = () =>
    figure.locator('.ring').evaluate((ring) => {
      const boxes = (selector: string) =>
        [...ring.querySelectorAll(selector)].map((one) => one.getBoundingClientRect());
      return boxes('.pill').filter((badge) =>
        boxes('[data-message] .shape').some(
          (reply) =>
            reply.left < badge.right &&
            badge.left < reply.right &&
            reply.top < badge.bottom &&
            badge.top < reply.bottom,
        ),
      );
    });
  await expect.poll(covered).toEqual([]);
});

test.for([
  ['add S4; partition S1 S4 | S2 S3; timeout S2', 0],
  ['wait for heartbeat', 2],
  ['hold heartbeat from S1 to S2; wait 250ms', 1],
  ['timeout S2 nowait', 2],
  ['write x = 1 nowait; wait 10ms; wait 20ms', 2],
] as const)('after "%s", %i messages are drawn', async ([lines, messages]) => {
  const { count } = await open(`servers 3; elect S1; ${lines}; > Look.`);
  await expect.poll(count('[data-message], .loss')).toBe(messages);
});

test('given logs have bare terms, and no commits or values from their history', async () => {
  const { figure, count, goTo, picture } = await open(GIVEN);
  await expect.poll(count('.entry-term')).toBe(14);
  await expect.poll(count('.entry-text, .commit-bar, .entry.committed, .overwritten')).toBe(0);
  await goTo(2);
  await expect.poll(count('.commit-bar')).toBe(3);
  await expect.poll(() => figure.locator('.entry.committed').count()).toBe(18);
  await expect(picture()).resolves.not.toMatch(/x ?= ?\d\.\d/);
});

test.for([680, 360])('at %i px, the logs have every command', async (width) => {
  const commands = ['balance=100', 'name=alice', 'balance=250', 'name=bob'];
  const writes = commands.map((command) => `write ${command}`).join('; ');
  const { figure } = await open(`servers 3; elect S1; ${writes}; > Look.`, undefined, width);
  const row = ['no-op', ...commands];
  await expect.poll(() => figure.locator('.entry-text').allTextContents()).toEqual([...row, ...row, ...row]);
});

test('crowded logs keep a highlighted command whole, and mark each one that they shorten', async () => {
  const writes = Array.from({ length: 8 }, (_, i) => `write balance = 10${i}`).join('; ');
  const { figure, count } = await open(`servers 5; elect S1; ${writes}; highlight S2#4; > Look.`, undefined, 360);
  await expect.poll(() => figure.locator('.highlighted .entry-text').allTextContents()).toEqual(['balance=102']);
  await expect.poll(count('.entry:not(.blank, :has(.entry-text, .entry-dots))')).toBe(0);
  const texts = await figure.locator('.entry-text').allTextContents();
  expect(texts.filter((text) => !/^(no-op|balance=10\d|.+…)$/.test(text))).toEqual([]);
});

test('before the first commit, given logs mark their safe prefix and have no commitIndex', async () => {
  const logs = 'logs 1 1 1 2 3 3 3 3 | 1 1 1 2 3 | 1 1 1 2 3 3 3 3 | 1 1 | 1 1 1 2 3 3 3';
  const { figure, count } = await open(`${logs}; highlight commit; > Look.`, 'logs caption');
  await expect.poll(count('.entry.safe')).toBe(7 + 5 + 7 + 2 + 7);
  await expect.poll(count('.commit-bar')).toBe(0);
  await expect
    .poll(() => figure.locator('.log-key').first().innerText())
    .toBe('Every future leader has entries 1 to 7');
});

test.for([680, 360])('at %i px, a highlighted snapshot has its last term and its state', async (width) => {
  const lines = 'servers 1; elect S1; write x = 0; write y = 9; snapshot S1; write y = 7; highlight snapshot state';
  const { figure } = await open(`${lines}; > Look.`, 'logs caption', width);
  await expect.poll(() => figure.locator('.compacted').innerText()).toMatch(/3(, term | · T)1:?\sx=0, y=9$/);
});

test('with an earlier start, their history shows', async () => {
  const { count } = await open(`start 0ms; ${GIVEN}`);
  await expect.poll(count('.commit-bar')).toBe(3);
});

test('given logs play from their first caption, also after load()', async () => {
  const source = 'logs 1 2 4 | 1 2 | 1 2 | 1 | 1 3\ntimeout S4\n> One.\nelect S5\n> Two.';
  const { page } = await site.visit('about:blank', { alone: true });
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
    <script type="module" src="raft-playground.js"></script>
    <script>addEventListener('momentchange', ({ target, detail }) => (target.title += detail.number))</script>
    <raft-playground id="plays" show="logs caption" autoplay speed="8" source="${source}"></raft-playground>
    <raft-playground id="loads" show="logs caption" loading="eager"></raft-playground>`;
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}post.html`);
  await expect.poll(() => page.getAttribute('#plays', 'title')).toBe('12');
  await expect.poll(() => page.getAttribute('#plays', 'start')).toBe('1');
  const loaded = await page.locator('#loads').evaluate(async (it: Figure, text) => {
    await it.load(text);
    return it.cluster?.frame().header.timeMs;
  }, source);
  expect(loaded).toBeGreaterThan(0);
  await expect.poll(() => page.getAttribute('#loads', 'start')).toBe('1');
});

test('the diagram of given logs begins with them', async () => {
  const { goTo, picture } = await open(GIVEN, 'diagram caption');
  await expect(picture()).resolves.not.toMatch(/PreVote|S2 \| S3/);
  await goTo(2);
  await expect.poll(picture).toContain('RequestVote');
});

test('the diagram names the messages since the previous caption, without the application', async () => {
  const text = 'servers 1; elect S1; add S2 as learner; > Learner.; promote S2; > Voter.; add S3; > Third.';
  const { page, figure, goTo, picture } = await open(text, 'diagram caption');
  await goTo(2);
  const files = () =>
    page.evaluate(() =>
      performance
        .getEntriesByType('resource')
        .map(({ name }) => name)
        .join(),
    );
  await expect(files()).resolves.not.toMatch(/application|liveStore|catalog|wasm/);
  await expect.poll(picture).toContain('AppendEntries');
  await figure.locator('.diagram-stage').press('ArrowLeft');
  await expect.poll(() => figure.locator('.space-time [aria-live]').textContent()).toMatch(/S\d.*Causal past/);
});
