// The author panel: recording, captions, the JSON editor, preview, export and invalid input.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faultsIn } from '../support/axe.js';
import { openPanel, position, ready, shownPanel } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { keeps } from '../support/kept.js';
import { listen } from '../support/labs.js';
import { saved } from '../support/saving.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const MARKUP = `"'>--></textarea><img src=x onerror="globalThis.hostile=1"><script>globalThis.hostile=2</script>`;

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

const el = (selector: string) => element.locator(selector);
const notice = () => el('.notice').textContent();

async function open(path = '#servers=5&seed=11', options = {}): Promise<void> {
  ({ page, problems } = await site.visit(path, { reducedMotion: 'reduce', ...options }));
  element = await ready(page);
  await page.evaluate(() => {
    const noted: string[] = [];
    Object.assign(globalThis, { noted });
    document.addEventListener('securitypolicyviolation', ({ effectiveDirective, blockedURI }) =>
      noted.push(`${effectiveDirective} ${blockedURI}`),
    );
  });
  await element.evaluate((node: Element) => {
    node.pause();
    node.cluster?.advance(300.4);
    node.refresh();
  });
  await openPanel(element, 'author');
  await el('[data-do="record"]').waitFor();
}

/** Writes a value and crashes the leader. Ends between two steps. */
function act(): Promise<void> {
  return element.evaluate((node: Element) => {
    const { cluster } = node;
    cluster?.advance(50.3);
    cluster?.client('a').put('x', '1');
    cluster?.advance(120.15);
    cluster?.crash(cluster.view().servers.find(({ role }) => role === 'leader')?.id ?? 1);
    cluster?.advance(400.2);
    node.refresh();
  });
}

/** A new caption field is rendered, and takes the focus, in the next frame. */
async function typeCaption(text: string) {
  await el('textarea:focus').waitFor();
  await page.keyboard.type(text);
}

/** A scenario of a run with a caption in it. */
async function record(): Promise<void> {
  await el('[data-do="record"]').click();
  await el('[data-do="bar-caption"]').click();
  await typeCaption('A leader is there.');
  await act();
  await el('[data-do="bar-stop"]').click();
  await tried();
}

/** The engine has run what is written now. */
async function tried(): Promise<void> {
  await expect.poll(() => el('[data-do="save-scenario"]').isEnabled()).toBe(true);
}

async function save(): Promise<{ name: string; text: string }> {
  const { name, bytes } = await saved(el('[data-do="save-scenario"]'));
  return { name, text: bytes.toString() };
}

async function type(text: string): Promise<void> {
  await el('.cm-content').waitFor();
  await el('.cm-content').focus();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

/** Runs the script that is shown to its end. */
function playOut(on: Locator): Promise<{ state: string; trace: string; script: number }> {
  return on.evaluate(({ cluster }: Element) => {
    cluster?.runScript();
    return {
      state: cluster?.stateHash() ?? '',
      trace: cluster?.traceHash() ?? '',
      script: cluster?.scriptPosition() ?? 0,
    };
  });
}

const mistakes = () => el('.author-problems li').allTextContents();
const hostile = () =>
  element.evaluate((node) => [
    (globalThis as unknown as { hostile?: number }).hostile ?? null,
    node.shadowRoot?.querySelectorAll('img, script, iframe').length,
    ...(globalThis as unknown as { noted: string[] }).noted,
  ]);

test('what was recorded is saved, and what is opened from it ends in the same state as the preview', {
  tags: 'quick',
}, async () => {
  await open();
  await record();
  await expect.poll(notice).toContain('Created a scenario with 4 steps');
  await expect.poll(() => el('.author-step').allTextContents()).toHaveLength(4);
  await expect.poll(() => el('.author-trial.fine').textContent()).toContain('Runs for 871.1 ms');
  await el('input[name="title-en"]').fill('The leader falls');
  await el('[data-step="2"] [data-do="caption"]').click();
  await typeCaption('It crashes.');
  await el('[data-step="2"] [data-caption="zh"]').fill('它崩溃了。');
  await tried();
  const { name, text } = await save();
  expect(name).toBe('the-leader-falls.json');
  const { id, title, script } = JSON.parse(text);
  expect([id, title.en]).toEqual(['the-leader-falls', 'The leader falls']);
  expect(script.map((line: object) => Object.keys(line).join(' '))).toEqual([
    'atMs caption',
    'atMs do',
    'atMs do caption',
    'atMs',
  ]);
  expect(script[2].caption).toEqual({ en: 'It crashes.', zh: '它崩溃了。' });

  const own = await position(element);
  await el('[data-do="preview"]').click();
  await expect.poll(() => el('.visit').textContent()).toContain('preview of your scenario');
  await element.evaluate((node: Element) => node.pause());
  const preview = await playOut(element);
  // One preview follows another: the way back leads to the author's own run.
  await openPanel(element, 'author');
  await el('[data-do="preview"]').click();
  await expect.poll(() => element.evaluate(({ cluster }: Element) => cluster?.scriptPosition())).toBeLessThan(4);
  await el('[data-do="come-back"]').click();
  await expect.poll(() => position(element)).toEqual(own);
  await expect.poll(() => el('.visit').isHidden()).toBe(true);
  await expect.poll(() => el('.author-step').count()).toBe(4);

  const other = await site.visit('#servers=3', { reducedMotion: 'reduce' });
  const there = await ready(other.page);
  await there.evaluate(
    (node: Element, text) =>
      new Promise((resolve) => {
        node.addEventListener('ready', resolve, { once: true });
        node.load(text);
      }),
    text,
  );
  await expect(playOut(there)).resolves.toEqual(preview);
  await expect.poll(async () => [...problems, ...other.problems, ...(await hostile())]).toEqual([null, 0]);
});

test('R records in the Sandbox, where a bar counts the steps, takes a caption and stops', async () => {
  ({ page, problems } = await site.visit('#servers=5&seed=11', { reducedMotion: 'reduce' }));
  element = await ready(page);
  const stage = await el('.stage').boundingBox();
  await shownPanel(element).press('r');
  await expect.poll(() => el('.recording-bar').textContent()).toContain('Recording 0 steps');
  await page.keyboard.press('a');
  await typeCaption('crash it');
  await page.keyboard.press('Enter');
  await expect.poll(async () => (await position(element)).statuses).not.toContain(1);
  await page.keyboard.press('c');
  await expect.poll(() => el('.recording-bar').textContent()).toContain('Recording 2 steps');
  await expect.poll(() => el('.stage').boundingBox()).toEqual(stage);
  await expect.poll(() => faultsIn(el('.recording-bar'))).toEqual([]);
  await page.keyboard.press('r');
  await tried();
  await expect.poll(() => el('[data-step="0"] [data-caption="en"]').inputValue()).toBe('crash it');
  await expect.poll(() => el('.recording-bar').isVisible()).toBe(false);
  expect(problems).toEqual([]);
});

test('the link and the HTML hold the same scenario; the HTML can name a file instead', async () => {
  await open(undefined, { permissions: ['clipboard-read', 'clipboard-write'] });
  await record();
  await el('[data-do="copy-scenario-link"]').click();
  await expect.poll(notice).toBe('Link copied.');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(() => el('.panel.author .link-length').textContent()).toContain(`${link.length} characters`);
  expect(link.length).toBeLessThan(2_048);
  const linked = await site.visit(link, { reducedMotion: 'reduce' });
  const end = await playOut(await ready(linked.page));
  expect(end.script).toBe(4);

  await el('[data-do="copy-scenario-embed"]').click();
  await expect.poll(notice).toBe('HTML copied.');
  const html = await page.evaluate(() => navigator.clipboard.readText());
  expect(html).toMatch(/<script data-cfasync="false" type="module" src="http[^"]*\/raft-playground\.js"><\/script>\n/);
  const { text } = await save();
  await el('select[name="from"]').selectOption('file');
  await el('select[name="controls"]').selectOption('full');
  await expect.poll(() => el('.author-embed textarea').inputValue()).toContain('src="my-experiment.json" controls>');
  const beside = await el('.author-embed textarea').inputValue();
  for (const body of [html, beside]) {
    const article = await page.context().newPage();
    await article.route('**/article.html', (route) => route.fulfill({ contentType: 'text/html', body }));
    await article.route('**/my-experiment.json', (route) => route.fulfill({ contentType: 'text/plain', body: text }));
    await article.goto(new URL('article.html', site.url).href);
    const figure = await ready(article);
    await expect(playOut(figure)).resolves.toEqual(end);
    await article.close();
  }
  const noise = Array.from({ length: 300 }, (_, i) =>
    Math.sin(i + 1)
      .toString(36)
      .slice(2, 9),
  ).join(' ');
  await el('[data-step="0"] [data-caption="en"]').fill(noise.slice(0, 1_990));
  await expect.poll(() => el('.link-length.long').textContent()).toContain('truncate links after 2,048');
  expect([...problems, ...linked.problems]).toEqual([]);
});

test('everything goes by keyboard: record, caption, claim, stop, remove, undo, the editor and its mistakes', async () => {
  await open();
  const said = await listen(element);
  await el('[data-panel="author"]').focus();
  await page.keyboard.press('r');
  await expect.poll(notice).toContain('Recording');
  await el('[data-do="stop-recording"]').waitFor();
  await page.keyboard.press('a');
  await expect.poll(() => el('textarea[data-caption="en"]:focus').count()).toBe(1);
  await page.keyboard.type('crash');
  // What is typed into a caption crashes nobody.
  await expect.poll(async () => (await position(element)).statuses).not.toContain(1);
  await act();
  await el('.author-claim summary').focus();
  await page.keyboard.press('Enter');
  await el('[data-do="add-claim"]').focus();
  await page.keyboard.press('Enter');
  await el('[data-panel="author"]').focus();
  await page.keyboard.press('r');
  await tried();
  await expect.poll(() => el('.author-trial.fine').textContent()).toContain('Assertions passed: 1 of 1');
  await expect.poll(() => el('.author-step').count()).toBe(4);

  await el('[data-step="1"] [data-do="remove"]').focus();
  await page.keyboard.press('Enter');
  await expect.poll(() => el('.author-step').count()).toBe(3);
  await expect
    .poll(() => el('[data-step="1"] [data-do="remove"]').evaluate((node) => node.matches(':focus')))
    .toBe(true);
  await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(() => el('.author-step').count()).toBe(4);

  const second = () => el('[data-step="1"]').getAttribute('class');
  const before = await second();
  const first = await el('[data-step="0"]').getAttribute('class');
  expect(first).not.toBe(before);
  await el('[data-step="0"] [data-do="down"]').focus();
  await page.keyboard.press('Enter');
  await expect.poll(second).toBe(first);
  await expect.poll(() => el('[data-step="1"] [data-do="down"]').evaluate((node) => node.matches(':focus'))).toBe(true);
  await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(second).toBe(before);

  await el('[data-do="edit-json"]').focus();
  await page.keyboard.press('Enter');
  // Whoever opens the editor wants to write.
  await expect.poll(() => el('.cm-content:focus').count()).toBe(1);
  await page.keyboard.press('ControlOrMeta+Home');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.type('"crash": 1,');
  await expect.poll(mistakes).toEqual(['line 1 · crash: unknown field "crash"']);
  await expect.poll(async () => (await position(element)).statuses.filter((status) => status === 1)).toHaveLength(1);
  await expect.poll(said).toContain('1 error in the JSON.');
  await el('.author-problems button').focus();
  await page.keyboard.press('Enter');
  await expect.poll(() => el('.cm-content:focus').count()).toBe(1);
  await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(mistakes).toEqual([]);
  await expect.poll(said).toContain('No errors.');
  await page.keyboard.press('Tab');
  await expect.poll(() => el('.cm-content:focus').count()).toBe(0);
  await el('[data-panel="author"]').focus();
  await page.keyboard.press('?');
  await expect.poll(() => el('dialog').textContent()).toMatch(/record/i);
  await expect.poll(async () => [...problems, ...(await hostile())]).toEqual([null, 0]);
});

test('two steps that are removed one right after the other leave the last one at its time', async () => {
  await open();
  await record();
  await el('[data-do="edit-json"]').click();
  const waits = [100, 50, 30, 20, 10];
  const script = waits.map((afterMs, i) => ({ afterMs, do: { type: 'note', text: `n${i}` } }));
  const words = { en: 'Waits' };
  await type(JSON.stringify({ version: 1, id: 'waits', title: words, cluster: { servers: 3, seed: 1 }, script }));
  await expect.poll(() => el('.author-step').count()).toBe(5);
  await tried();
  // Sooner than the draft can be tried again.
  await element.evaluate((node) => {
    const remove = () => node.shadowRoot?.querySelector<HTMLElement>('[data-step="1"] [data-do="remove"]')?.click();
    remove();
    remove();
  });
  await tried();
  const saved = JSON.parse((await save()).text) as { script: { afterMs: number }[] };
  expect(saved.script.map(({ afterMs }) => afterMs)).toEqual([100, 100, 10]);
});

test('every mistake in the JSON is reported with line and path, the engine validates last, and the steps stay', async () => {
  await open();
  await record();
  await el('[data-do="edit-json"]').click();
  await el('.cm-content').waitFor();
  const good = (await save()).text;
  const before = await position(element);
  const script = '"script":[\n{"do":{"type":"crash","server":9}}]';
  const bad: [text: string, ...told: RegExp[]][] = [
    [good.slice(0, 90), /^line \d+: invalid JSON syntax/],
    ['{"traceEvents":[]}', /version/, /missing field "id"/, /title/, /cluster/, /line 1 · traceEvents: unknown field/],
    [
      '{"version":1,"id":"x","title":{"en":"X"},\n"cluster":{"servers":"3"}}',
      /^line 2 · cluster\.servers: must be a whole/,
    ],
    [
      `{"version":1,"id":"x","title":{"en":"X"},"cluster":{"servers":3},\n${script}}`,
      /^line 3 · script\[0\]\.do\.server: there is no server 9/,
    ],
    [`{"${MARKUP.replaceAll('"', '\\"')}":1}`, /./, /./, /./, /./, /unknown field .*<img src=x/],
  ];
  for (const [text, ...told] of bad) {
    await type(text);
    await expect.poll(mistakes).toEqual(told.map((one) => expect.stringMatching(one)));
    await expect.poll(() => el('.author-step').count()).toBe(4);
    await expect.poll(() => position(element)).toEqual(before);
  }
  await type(`// Comments are allowed.\n${good.replace('A leader is there.', 'Somebody leads.')}`);
  await expect.poll(mistakes).toEqual([]);
  await expect.poll(() => el('[data-step="0"] [data-caption="en"]').inputValue()).toBe('Somebody leads.');
  await expect.poll(async () => [...problems, ...(await hostile())]).toEqual([null, 0]);
});

test('files: a scenario is opened, a broken one lands in the editor, and one of 5 MB is refused in words', async () => {
  await open();
  const before = await position(element);
  const file = (name: string, text: string) => ({ name, mimeType: 'application/json', buffer: Buffer.from(text) });
  const give = (name: string, text: string) => el('.author-bar input[type="file"]').setInputFiles(file(name, text));
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), el('[data-do="open-json"]').click()]);
  await chooser.setFiles(file('huge.json', `{"a":"${'x'.repeat(5_000_000)}"}`));
  await expect.poll(notice).toMatch(/huge\.json has 6 MB; files of up to/);
  await expect.poll(() => el('.notice').evaluate((node) => node.classList.contains('problem'))).toBe(true);
  await give('broken.json', '{"version":1,\n"id":"x",');
  await expect.poll(mistakes).toEqual([expect.stringMatching(/^line 2: invalid JSON syntax/)]);
  const scenario = { version: 1, id: 'mine', title: { en: MARKUP }, question: { en: MARKUP }, cluster: { servers: 3 } };
  const script = [
    { atMs: 10, do: { type: 'note', text: MARKUP }, caption: { en: MARKUP, zh: MARKUP } },
    { expect: { type: 'state', server: 1, key: MARKUP } },
    { when: { type: 'read', client: MARKUP, value: MARKUP }, withinMs: 5 },
  ];
  await give('mine.json', JSON.stringify({ ...scenario, script }));
  await expect.poll(mistakes).toEqual([]);
  await expect.poll(() => el('.author-step').count()).toBe(3);
  await expect.poll(() => el('[data-step="0"] [data-caption="zh"]').inputValue()).toBe(MARKUP);
  await expect.poll(() => el('.author-trial.broken').textContent()).toContain('does not match the script');
  await expect.poll(() => el('.author-embed textarea').inputValue()).not.toContain('<img');
  await expect.poll(() => position(element)).toEqual(before);
  await expect.poll(async () => [...problems, ...(await hostile())]).toEqual([null, 0]);
});

test('what was written survives a reload and another language', async () => {
  await open();
  await keeps(page);
  await record();
  await el('[data-do="edit-json"]').click();
  await el('.cm-content').waitFor();
  await type('{"version":1, "id"');
  await page.reload();
  element = await ready(page);
  await expect.poll(() => el('.cm-content').textContent()).toContain('{"version":1, "id"');
  await expect.poll(() => el('.author-step').count()).toBe(4);
  await page.locator('#language').selectOption('zh');
  await expect.poll(() => el('[data-do="preview"]').textContent()).toContain('预览');
  await expect.poll(mistakes).toEqual([expect.stringMatching(/^第 1 行: JSON 语法错误/)]);
  await expect.poll(() => el('[data-step="0"] [data-caption="en"]').inputValue()).toBe('A leader is there.');
  // What was good before the mistake can still be given away, and is what there is without it.
  await tried();
  await el('[data-do="undo"]').click();
  await expect.poll(mistakes).toEqual([]);
  await expect.poll(() => el('.author-step').count()).toBe(4);
  expect(problems).toEqual([]);
});

test('what was written is still there when the tab comes back by another address', async () => {
  await open();
  await record();
  await keeps(page);
  await page.goto(new URL('host-page.html', site.url).href, { waitUntil: 'networkidle' });
  await page.goto(new URL('#scenario=split-brain', site.url).href);
  element = await ready(page);
  await openPanel(element, 'author');
  await expect.poll(() => el('.author-step').count()).toBe(4);
  await tried();
  expect(problems).toEqual([]);
});

test('the panel has no accessibility fault that axe can find, and fits into 360 px', async () => {
  await open('#servers=5&seed=11', { viewport: { width: 360, height: 800 } });
  await expect.poll(() => faultsIn(shownPanel(element))).toEqual([]);
  await record();
  await el('.author-claim summary').click();
  await el('[data-do="edit-json"]').click();
  await el('.cm-content').waitFor();
  await type('{"version": 99, "id": null, "title": true}');
  await expect.poll(async () => (await mistakes()).length).toBe(4);
  await expect.poll(() => faultsIn(shownPanel(element))).toEqual([]);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  await expect.poll(async () => [...problems, ...(await hostile())]).toEqual([null, 0]);
});

test.runIf(browserName === 'chromium')('after another tab, the editor continues where it was', async () => {
  await open();
  await record();
  await el('[data-do="edit-json"]').click();
  await el('.cm-content:focus').press('ControlOrMeta+End');
  await page.keyboard.type('one');
  await el('[data-panel="breakpoints"]').press('Enter');
  await el('.cm-content').waitFor({ state: 'hidden' });
  await el('[data-panel="author"]').press('Enter');
  await el('.cm-content').waitFor();
  await el('.cm-content').focus();
  await page.keyboard.type('two', { delay: 50 });
  await expect.poll(() => el('.cm-content').textContent()).toContain('onetwo');
});
