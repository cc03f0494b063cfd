// The Embed page. Each snippet is copied, pasted into a page on another origin, and played there.

import { readFile } from 'node:fs/promises';
import MarkdownIt from 'markdown-it';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { root } from '../../../tools/scripts/build/paths.mjs';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { faults } from '../support/axe.js';
import { replaceText } from '../support/builder-text.js';
import { live, openPanel, position, ready, tabTo, wasmOf } from '../support/element.js';
import { exceptForeign, useBlog } from '../support/foreign.js';
import { useSite } from '../support/harness.js';
import { saved as savedFile } from '../support/saving.js';

const site = useSite();
const blog = useBlog();

const TEXT = 'servers 3\nelect S1\n> Elected.\nwrite x = 1\n> Written (``` </script> "&").\ncrash S1\n> Crashed.';
const CLIPBOARD = { permissions: ['clipboard-read', 'clipboard-write'] };
const markdown = new MarkdownIt({ html: true });

const choose = (page: Page, name: string, value: string) => page.locator(`[name="${name}"][value="${value}"]`).check();
const code = (page: Page) => page.locator('#code').inputValue();
const unfold = (page: Page) => page.locator('.form summary').click();

async function copied(page: Page, format: string): Promise<string> {
  await choose(page, 'tab', 'code');
  await choose(page, 'format', format);
  await page.locator('[data-do="copy"]').click();
  await page.getByText('Copied.').waitFor();
  const text = await page.evaluate(() => navigator.clipboard.readText());
  for (const path of [root, 'file:', 'assets/']) expect(text).not.toContain(path);
  return text;
}

/** Opens the builder with `TEXT`, from its second caption. */
async function withText() {
  const visit = await site.visit('embed-builder.html', CLIPBOARD);
  await replaceText(visit.page, `show logs caption\nstart 2\nrest 2\n${TEXT}`);
  await expect.poll(() => code(visit.page)).toContain('start="2"');
  return visit;
}

async function expectToPlay(figure: Locator): Promise<void> {
  await figure.getByText('Written (').filter({ visible: true }).first().waitFor();
  await figure.locator('.view[data-view="logs"]').waitFor();
  await expect.poll(() => figure.locator('.view').count()).toBe(1);
  await figure.locator('[data-do="play"]').click();
  await figure.locator('[part="caption"]', { hasText: 'Crashed.' }).waitFor();
}

for (const format of ['html', 'iframe', 'markdown']) {
  test(`the ${format} of a typed scenario plays in another site`, async () => {
    const builder = await withText();
    const text = await copied(builder.page, format);
    const url = blog.publish(format === 'markdown' ? markdown.render(text) : text);
    const { page, problems } = await site.visit(url);
    await expectToPlay((format === 'iframe' ? page.frameLocator('iframe') : page).locator('raft-playground'));
    if (format === 'html') await expect.poll(() => wasmOf(page)).toEqual([]);
    expect([...builder.problems, ...exceptForeign(problems)]).toEqual([]);
  });
}

test('without JavaScript, the HTML shows its poster and link', async () => {
  const url = blog.publish(await copied((await withText()).page, 'html'));
  const { page } = await site.visit(url, { javaScriptEnabled: false, returning: false });
  await expect
    .poll(() => page.locator('img').evaluate((image: HTMLImageElement) => image.naturalWidth))
    .toBeGreaterThan(0);
  await expect.poll(() => page.getByRole('link').isVisible()).toBe(true);
});

test('the image form shows the saved picture, and links to the figure', async () => {
  const builder = (await withText()).page;
  const text = await copied(builder, 'image');
  await builder.locator('[data-do="show-picture"]').click();
  const [saved] = await Promise.all([
    builder.waitForEvent('download'),
    builder.locator('[data-picture="svg"]').click(),
  ]);
  const files = { [saved.suggestedFilename()]: await readFile(await saved.path(), 'utf8') };
  const { page } = await site.visit(blog.publish(markdown.render(text), files));
  await expect
    .poll(() => page.locator('img').evaluate((image: HTMLImageElement) => image.naturalWidth))
    .toBeGreaterThan(0);
  await page.getByRole('link').click();
  await expectToPlay(page.locator('raft-playground'));
});

test('the Share sheet hands over the current run, which every format keeps', async () => {
  const sandbox = await site.visit('#servers=3&seed=5', { reducedMotion: 'reduce' });
  const element = await ready(sandbox.page);
  await element.evaluate((node: RaftPlayground) => node.step(30));
  await openPanel(element, 'share');
  const address = await element.getByRole('link', { name: 'Put this run in a post' }).getAttribute('href');
  const { hash } = await position(element);
  const builder = (await site.visit(address ?? '', CLIPBOARD)).page;
  // Captions are steps, so only a figure without them has the run's hash.
  const remove = builder.getByRole('button', { name: 'Remove caption' });
  await remove.first().waitFor();
  for (let left = await remove.count(); left > 0; left--) await remove.nth(left - 1).click();
  await builder.getByRole('combobox', { name: 'Opens on' }).selectOption('');
  for (const format of ['html', 'markdown']) {
    const text = await copied(builder, format);
    const { page } = await site.visit(blog.publish(format === 'html' ? text : markdown.render(text)));
    const figure = await live(page);
    await expect.poll(() => position(figure), { message: format }).toMatchObject({ hash });
    await page.close();
  }
});

test('a run that is put in a post confirms its write, and then tells of the crash', { tags: 'quick' }, async () => {
  const { page, problems } = await site.visit('#servers=5&seed=1&preset=paper', {
    ...CLIPBOARD,
    reducedMotion: 'reduce',
  });
  const element = await ready(page);
  const press = (name: string) => element.getByRole('button', { name, exact: true }).click();
  await element.evaluate((node: RaftPlayground) => node.step(30));
  await press('Write');
  while (await element.evaluate((node: RaftPlayground) => node.cluster?.history()[0]?.outcome === null))
    await press('Step');
  await page.keyboard.press('2');
  await press('Crash');
  const { hash, step } = await position(element);
  await press('Share');
  await element.getByRole('link', { name: 'Put this run in a post' }).click();

  const captions = page.getByRole('textbox', { name: /^Caption / });
  await captions.first().fill('S2 <b>leads</b>.');
  await page.getByRole('button', { name: 'Remove caption' }).nth(1).click();
  await page.reload();
  await expect.poll(() => captions.count()).toBe(3);

  const post = await site.visit(blog.publish(await copied(page, 'iframe')));
  const figure = post.page.frameLocator('iframe').locator('raft-playground');
  const caption = (hasText: string) => figure.locator('[part="caption"]', { hasText }).waitFor();
  await caption('S2 crashes.');
  await figure.getByRole('button', { name: 'Step by step', exact: true }).click();
  await caption('S2 <b>leads</b>.');
  for (const [number, text, status] of [
    [2, 'S2 replicates and confirms the write x = 1.', 'up'],
    [3, 'S2 crashes.', 'crashed'],
  ] as const) {
    await figure.evaluate((node: RaftPlayground, to) => node.goTo(to), number);
    await caption(text);
    await expect
      .poll(() =>
        figure.evaluate(({ cluster }: RaftPlayground) => [cluster?.history()[0]?.outcome, cluster?.inspect(2).status]),
      )
      .toEqual(['ok', status]);
  }

  await page.goBack();
  await expect.poll(async () => position(await ready(page))).toMatchObject({ hash, step });
  await element.evaluate(({ cluster }: RaftPlayground) => cluster?.restart(2));
  const postLink = element.getByRole('link', { name: 'Put this run in a post' });
  if (!(await postLink.isVisible())) await press('Share');
  await postLink.click();
  await expect.poll(() => captions.last().inputValue()).toContain('S2 restarts');
  await expect.poll(() => captions.first().inputValue()).toBe('S2 <b>leads</b>.');
  expect([...problems, ...exceptForeign(post.problems)]).toEqual([]);
});

test('by default the figure and its poster rest on a telling moment, also with autoplay', async () => {
  const { page } = await site.visit(`embed-builder.html#autoplay&${new URLSearchParams({ script: TEXT })}`, CLIPBOARD);
  const text = await copied(page, 'html');
  expect(text).toMatch(/<raft-playground [^>]* rest /);
  expect(decodeURIComponent(/<img src="([^"]*)"/.exec(text)?.[1] ?? '')).toContain('Crashed.');
});

/** Opens the builder with a run of two seconds, in which S1 crashes after one. By default, it has no captions. */
async function withRun(options = '&show=ring+logs+caption') {
  const sandbox = await site.visit('#servers=3&seed=5', { reducedMotion: 'reduce' });
  const link = await (await ready(sandbox.page)).evaluate(({ cluster }: RaftPlayground) => {
    cluster?.advance(1000);
    cluster?.crash(1);
    cluster?.advance(1000);
    return cluster?.link();
  });
  await sandbox.page.close();
  return (await site.visit(`embed-builder.html${link}${options}`, CLIPBOARD)).page;
}

test('a run from the Sandbox plays from the beginning', async () => {
  const builder = await withRun();
  await unfold(builder);
  await builder.locator('[name="rest"]').selectOption('none');
  const { page } = await site.visit(blog.publish(await copied(builder, 'html')));
  const atStart = await live(page);
  await expect.poll(() => position(atStart)).toMatchObject({ timeMs: 0 });
});

test('a run from the Sandbox gets a title and captions, which survive a reload', async () => {
  const builder = await withRun();
  for (const [moment, text] of [
    ['1500ms', 'S1 is <b>down</b>.'],
    ['900ms', 'All are up.'],
  ] as const) {
    await expect.poll(() => code(builder)).not.toBe('');
    await builder.locator('raft-playground').evaluate((node: RaftPlayground, to) => node.goTo(to), moment);
    await builder.locator('[data-do="add-caption"]').click();
    await builder.keyboard.type(text);
  }
  await builder.locator('[name="title"]').fill('A crash');
  await builder.reload();
  for (const format of ['html', 'markdown']) {
    const text = await copied(builder, format);
    const { page } = await site.visit(blog.publish(format === 'html' ? text : markdown.render(text)));
    const figure = await live(page);
    await expect.poll(() => figure.locator('[part="title"]').textContent()).toBe('A crash');
    const shown = await figure.evaluate((node: RaftPlayground) =>
      node.moments.map(({ number, timeMs, text }) => {
        node.goTo(number);
        return [Math.round(timeMs), text, node.cluster?.inspect(1).status];
      }),
    );
    expect(shown).toEqual([
      [900, 'All are up.', 'up'],
      [1500, 'S1 is <b>down</b>.', 'crashed'],
    ]);
    await page.close();
  }
});

test('typing a title shows it in every output, until the user switches that view off', async () => {
  const page = await withRun('&title=Old&caption=900ms+Calm.&caption=1500ms+Boom.&start=1');
  const field = page.getByRole('textbox', { name: 'Title' });
  const view = page.getByRole('checkbox', { name: 'Title' });
  const heightIn = (frame: string) => Number(/height="(\d+)"/.exec(frame)?.[1]);
  const plain = await copied(page, 'iframe');
  expect(plain).toContain('show=ring+logs+caption');

  await field.fill('A <b>crash</b>');
  await expect.poll(() => code(page)).toContain('show=title+ring+logs+caption');
  await page
    .locator('raft-playground:not(.loading)')
    .getByRole('button', { name: 'Step by step', exact: true })
    .waitFor();
  const frame = await copied(page, 'iframe');
  expect(heightIn(frame)).toBe(heightIn(plain) + 26);
  const post = await site.visit(blog.publish(frame));
  await post.page.frameLocator('iframe').locator('.figure-title', { hasText: 'A <b>crash</b>' }).waitFor();
  await post.page.close();
  for (const format of ['html', 'markdown'])
    await expect(copied(page, format)).resolves.toContain('show="title ring logs caption"');
  await choose(page, 'tab', 'picture');
  const { bytes } = await savedFile(page.locator('[data-picture="svg"]'));
  expect(String(bytes)).toContain('>A &lt;b&gt;crash&lt;/b&gt;</text>');

  await unfold(page);
  await view.uncheck();
  await page.reload();
  await field.fill('Again');
  await expect.poll(() => page.url()).toContain('title=Again');
  await expect(copied(page, 'html')).resolves.toContain('show="ring logs caption"');
});

test('a built-in scenario with its options becomes a fenced block, and survives a reload', async () => {
  const { page } = await site.visit('embed-builder.html#scenario=figure-8&rule=off&lab', CLIPBOARD);
  await unfold(page);
  await page.locator('[name="compare"]').check();
  await page.locator('[name="scenario"]').selectOption('two-f-plus-one');
  await page.locator('[name="variant"]').selectOption('seven');
  await page.locator('[name="loop"]').check();
  await page.locator('[name="theme"]').selectOption('dark');
  await page.reload();
  const text = await copied(page, 'markdown');
  expect(text).toContain(
    '```raft\nscenario two-f-plus-one\nvariant seven\nshow ring logs caption\nloop\ntheme dark\nrest\n```',
  );
  const pasted = await site.visit(blog.publish(markdown.render(text)));
  const copy = await ready(pasted.page);
  await expect.poll(async () => (await position(copy)).roles).toHaveLength(7);
});

test('"Use current" takes a caption by its number, and any other moment by its time', async () => {
  const { page } = await site.visit('embed-builder.html#scenario=first-election&start=2');
  await unfold(page);
  const goTo = async (moment: string) => {
    await expect.poll(() => code(page)).not.toBe('');
    await page.locator('raft-playground').evaluate((node: RaftPlayground, to) => node.goTo(to), moment);
  };
  await goTo('3');
  await page.locator('[data-do="end-now"]').click();
  await expect.poll(() => code(page)).toContain('end="3"');
  await page.locator('[name="start"]').selectOption('');
  await goTo('15ms');
  await page.locator('[data-do="start-now"]').click();
  await expect.poll(() => code(page)).toContain('start="15ms"');
});

test('a run from the Sandbox has a picture', async () => {
  const builder = await withRun();
  await choose(builder, 'tab', 'picture');
  const { bytes } = await savedFile(builder.locator('[data-picture="svg"]'));
  expect(String(bytes)).toContain('>Crashed<');
});

test('the preview follows a caption that is added, moved or placed', async () => {
  const page = await withRun('&captions=auto');
  const figure = page.locator('raft-playground:not(.loading)');
  const settled = () => page.locator('.result[data-status="ready"]').waitFor();
  const goTo = async (moment: string) => {
    await settled();
    await figure.evaluate((node: RaftPlayground, to) => node.goTo(to), moment);
  };
  const numberOf = (text: string) =>
    figure.evaluate(({ moments }: RaftPlayground, wanted) => moments.find((one) => one.text === wanted)?.number, text);
  const expectShown = async (text: string, ms: number) => {
    await settled();
    await expect.poll(() => figure.locator('[part="caption"]').textContent()).toBe(text);
    await expect.poll(async () => Math.round((await position(figure)).timeMs)).toBe(ms);
    const name = `Caption ${await numberOf(text)}`;
    await expect.poll(() => page.getByRole('textbox', { name, exact: true }).inputValue()).toBe(text);
  };
  await goTo('1900ms');
  await page.getByRole('button', { name: 'Add a caption' }).click();
  await page.keyboard.type('Mine.');
  await expectShown('Mine.', 1900);
  await goTo('900ms');
  await page.getByRole('button', { name: `Move caption ${await numberOf('Mine.')} to` }).click();
  await expectShown('Mine.', 900);

  await page.goto(`${page.url()}&unplaced=Old.`);
  const unplaced = page.getByRole('group', { name: 'Captions that no longer fit' });
  await unplaced.waitFor();
  await goTo('950ms');
  await unplaced.getByRole('button', { name: 'Place' }).click();
  await expectShown('Old.', 950);
  await unplaced.waitFor({ state: 'detached' });
});

test('Place replaces a generated caption, and stands beside an edited one', async () => {
  const page = await withRun('&captions=auto');
  const captions = page.getByRole('textbox', { name: /^Caption / });
  const texts = () => captions.evaluateAll((all) => all.map((one) => (one as HTMLTextAreaElement).value));
  const settled = () => page.locator('.result[data-status="ready"]').waitFor();
  await captions.first().fill('Edited.');
  const [, , ...later] = await texts();
  await page.goto(`${page.url()}&unplaced=One.&unplaced=Two.`);
  await page.reload();
  for (const [text, moment] of [
    ['Two.', '2'],
    ['One.', '1'],
  ] as const) {
    await settled();
    await page.locator('raft-playground:not(.loading)').evaluate((node: RaftPlayground, to) => node.goTo(to), moment);
    await page.getByRole('group', { name: text, exact: true }).getByRole('button', { name: 'Place' }).click();
  }
  await expect.poll(texts).toEqual(['Edited.', 'One.', 'Two.', ...later]);
});

test('readers can be allowed to play, or the form says why not', async () => {
  const page = await withRun('&captions=auto');
  const moves = page.getByRole('group', { name: 'Let readers play' });
  await expect.poll(() => code(page)).not.toBe('');
  for (const name of ['Write', 'Crash']) await moves.getByRole('checkbox', { name }).check();
  await expect.poll(() => code(page)).toContain('allow="crash write"');
  await page.locator('raft-playground').getByRole('button', { name: 'Write' }).waitFor();
  await page.goto(`${site.url}embed-builder.html#scenario=figure-8&compare`);
  await moves.getByText('cannot play a comparison').waitFor();
  await expect.poll(() => moves.getByRole('checkbox', { disabled: true }).count()).toBe(5);
});

test('the picture of a post is named after its title, and shows its most important caption', async () => {
  const page = await withRun('&title=A+crash&caption=900ms+Calm.&caption=1500ms+Boom.&start=1&rest=none');
  await choose(page, 'tab', 'picture');
  const { name, bytes } = await savedFile(page.locator('[data-picture="svg"]'));
  expect(name).toBe('A-crash.svg');
  expect(String(bytes)).toContain('Boom.');
});

test('on a phone, a post with 70 captions has its preview first, and each caption within reach', async () => {
  const captions = Array.from({ length: 70 }, (_, i) => `&caption=${300 + 20 * i}ms+Text+${i + 1}.`);
  const page = await withRun(`${captions.join('')}&start=1&rest=none`);
  await page.setViewportSize({ width: 390, height: 664 });
  const figure = page.locator('raft-playground:not(.loading)');
  for (const [name, text] of [
    ['Next', 'Text 2.'],
    ['Next', 'Text 3.'],
    ['Previous caption', 'Text 2.'],
  ]) {
    await figure.getByRole('button', { name: String(name), exact: true }).click();
    await expect.poll(() => figure.locator('[part="caption"]').textContent()).toBe(text);
  }
  const top = async (one: Locator) => (await one.boundingBox())?.y ?? Number.NaN;
  const slider = figure.getByRole('slider');
  const below = async (one: Locator) => (await top(one)) - (await top(slider));
  await expect.poll(() => below(page.getByRole('textbox', { name: 'Title' }))).toBeGreaterThan(0);
  await expect.poll(() => below(page.getByRole('button', { name: 'Add a caption' }))).toBeLessThan(664);
  await expect.poll(async () => (await slider.boundingBox())?.width).toBeGreaterThan(100);
  await expect.poll(() => faults(page)).toEqual([]);
});

test('it works by keyboard', async () => {
  const { page } = await site.visit('embed-builder.html', CLIPBOARD);
  await page.locator('.cm-content').focus();
  await page.keyboard.type('loop\n');
  await tabTo(page, '[name="tab"]');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await tabTo(page, '[name="cluster-view"]');
  await page.keyboard.press('ArrowRight');
  await tabTo(page, '[name="format"]');
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => code(page)).toMatch(/^<iframe .*show=ring\+logs\+caption.*script=loop/);
  await tabTo(page, '[data-do="copy"]');
  await page.keyboard.press('Enter');
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(await code(page));
});

for (const [locale, heading] of [
  ['en', 'Embed a figure'],
  ['zh-CN', '嵌入交互图'],
] as const) {
  test(`in ${locale} it fits a laptop and a phone, and axe finds no fault`, async () => {
    const { page, problems } = await site.visit('embed-builder.html', {
      locale,
      viewport: { width: 1366, height: 660 },
    });
    await expect.poll(() => code(page)).not.toBe('');
    await expect.poll(() => page.locator('h1').textContent()).toBe(heading);
    const scrolling = () =>
      page
        .locator('html, main, #builder > section')
        .evaluateAll((nodes) =>
          nodes.filter((node) => node.scrollHeight > node.clientHeight).map((node) => node.className || node.tagName),
        );
    await expect.poll(scrolling).toEqual([]);
    await page.locator('.cm-content').waitFor();
    for (const tab of ['picture', 'code', 'preview']) {
      await choose(page, 'tab', tab);
      await expect.poll(() => faults(page)).toEqual([]);
    }
    const width = async () => (await page.locator('raft-playground').boundingBox())?.width;
    await expect.poll(width).toBe(680);
    await choose(page, 'width', 'phone');
    await expect.poll(width).toBe(360);
    await page.setViewportSize({ width: 360, height: 800 });
    await expect.poll(() => page.locator('main').evaluate((node) => node.scrollWidth)).toBeLessThanOrEqual(360);
    expect(problems).toEqual([]);
  });
}
