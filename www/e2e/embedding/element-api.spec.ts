// The public interface of both elements (docs/reference/element.md). Pages in the wild rely on every name here.

import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { contrast as zhContrast } from '../../src/i18n/zh/contrast.js';
import { position } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { keeps } from '../support/kept.js';

type Playground = HTMLElementTagNameMap['raft-playground'];
type Contrast = HTMLElementTagNameMap['raft-contrast'];
type Attributes = Record<string, string | null>;

declare global {
  /** The details of the events that have reached the document, by type. */
  var heard: Record<string, unknown[]>;
}

const site = useSite();
const QUICK = { tags: 'quick' };
const EVENTS = ['ready', 'step', 'leaderchange', 'violation', 'breakpoint', 'viewchange', 'error'];
const PROPERTIES = [
  ...[
    'font',
    'font-serif',
    'font-chinese',
    'page',
    'surface',
    'sunken',
    'raised',
    'ink',
    'muted',
    'line',
    'line-strong',
  ],
  ...[
    'accent',
    'on-accent',
    'danger',
    'danger-soft',
    'warn-soft',
    'ok-soft',
    'radius',
    'radius-small',
    'focus',
    'shadow',
  ],
  ...['follower', 'precandidate', 'candidate', 'leader', 'crashed', 'paused', 'on-role'],
  ...Array.from({ length: 8 }, (_, i) => [`term-${i}`, `term-${i}-edge`]).flat(),
].map((name) => `--raft-${name}`);

/** Opens a page of another author that has the markup, and nothing of the site but the elements' scripts. */
async function embed(markup: string): Promise<{ page: Page; element: Locator; problems: string[] }> {
  const { page, problems } = await site.visit('about:blank', { returning: false, reducedMotion: 'no-preference' });
  const address = `${site.url}embed.html`;
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
    <script>
      globalThis.heard = {};
      for (const type of ${JSON.stringify(EVENTS)})
        document.addEventListener(type, ({ detail }) => (heard[type] ??= []).push(detail));
    </script>
    <script type="module" src="raft-playground.js"></script><script type="module" src="raft-contrast.js"></script>${markup}`;
  await page.route(address, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(address);
  return { page, problems, element: page.locator('raft-playground, raft-contrast') };
}

/** Waits for the next event of a type, and returns its detail. */
async function next(page: Page, type: string): Promise<unknown> {
  await page.waitForFunction((name) => heard[name]?.length, type, { polling: 20 });
  return page.evaluate((name) => heard[name]?.splice(0).at(-1), type);
}

/** Sets attributes; `null` removes one. */
const set = (element: Locator, attributes: Attributes) =>
  element.evaluate((node, all) => {
    for (const [name, value] of Object.entries(all)) {
      if (value === null) node.removeAttribute(name);
      else node.setAttribute(name, value);
    }
  }, attributes);

/** Sets attributes and waits for the run that they name. */
async function reopen(element: Locator, attributes: Attributes): Promise<unknown> {
  await set(element, attributes);
  return next(element.page(), 'ready');
}

const style = (locator: Locator, name: string) =>
  locator.first().evaluate((node, property) => getComputedStyle(node).getPropertyValue(property), name);

/** Checks that a page's `::part()` rules, custom properties and `theme` reach the element's content. */
async function expectStylable(element: Locator, parts: string[]): Promise<void> {
  const rules = parts.map((part) => `::part(${part}) { outline-offset: 7px }`);
  await element.page().addStyleTag({ content: `${rules.join('')} body > * { --raft-accent: rgb(1, 2, 3) }` });
  for (const part of parts)
    await expect
      .poll(() => style(element.locator(`[part~="${part}"]`), 'outline-offset'), { message: part })
      .toBe('7px');
  const unset = await element.evaluate(
    (node, names) => names.filter((name) => getComputedStyle(node).getPropertyValue(name) === ''),
    PROPERTIES,
  );
  expect(unset).toEqual([]);
  await expect.poll(() => style(element.locator('[data-do="play"]'), 'background-color')).toBe('rgb(1, 2, 3)');
  for (const [theme, scheme] of Object.entries({ dark: 'dark', light: 'light', auto: 'light dark' })) {
    await set(element, { theme });
    await expect.poll(() => style(element.locator('[part="playground"]'), 'color-scheme')).toBe(scheme);
  }
}

test('<raft-playground>: attributes name the run, and methods and events follow it', QUICK, async () => {
  const { page, element, problems } = await embed('<raft-playground servers="3" seed="7"></raft-playground>');
  await expect(next(page, 'ready')).resolves.toMatchObject({ servers: 3, seed: 7 });
  const moves = await element.evaluate((node: Playground) => {
    const after = (call: () => void) => {
      call();
      return [node.cluster?.frame().header.step, node.playing];
    };
    const calls = [
      () => node.step(5),
      () => node.stepBack(2),
      () => node.seek(4),
      () => node.play(),
      () => node.pause(),
    ];
    return [...calls, () => node.refresh()].map(after).join(' ');
  });
  expect(moves).toBe('5,false 3,false 4,false 4,true 4,false 4,false');
  await expect(next(page, 'step')).resolves.toEqual({ step: 4, headStep: 5, timeMs: expect.any(Number) });
  await element.evaluate((node: Playground) => void node.cluster?.runUntil({ type: 'leader' }));
  await expect(next(page, 'leaderchange')).resolves.toEqual({ leader: expect.any(Number), term: expect.any(Number) });

  const { hash } = await position(element);
  const [link = '', saved = ''] = await element.evaluate(async ({ cluster }: Playground) => [
    await cluster?.link(),
    cluster?.save(),
  ]);
  await element.evaluate((node: Playground) => node.reset());
  await next(page, 'ready');
  await expect.poll(async () => (await position(element)).headStep).toBe(0);
  for (const source of [link, saved, JSON.parse(saved)]) {
    await element.evaluate((node: Playground, given) => node.load(given), source);
    await next(page, 'ready');
    await expect.poll(async () => (await position(element)).hash).toBe(hash);
  }
  await page.route('**/run.json', (route) => route.fulfill({ body: saved }));
  for (const src of ['run.json', link]) {
    await reopen(element, { src });
    await expect.poll(async () => (await position(element)).hash).toBe(hash);
  }

  const variant = { src: null, servers: null, seed: null, scenario: 'two-f-plus-one', variant: 'seven' };
  await expect(reopen(element, variant)).resolves.toMatchObject({ servers: 7 });
  await expect(reopen(element, { scenario: 'figure-8', variant: null, rule: 'off' })).resolves.toMatchObject({
    scenario: 'figure-8',
  });
  await set(element, { speed: '1000' });
  await element.evaluate((node: Playground) => node.play());
  const text = expect.any(String);
  const number = expect.any(Number);
  await expect(next(page, 'violation')).resolves.toEqual({ invariant: text, name: text, step: number, text });
  await set(element, { controls: 'full' });
  await element.locator('[data-do="tryRule"]').click();
  await next(page, 'ready');
  await expect.poll(() => element.getAttribute('rule')).toBe('on');

  await element.evaluate(async (node: Playground) => {
    (await node.debug()).breakOn({ kind: 'becomeLeader' });
    node.play();
  });
  await expect(next(page, 'breakpoint')).resolves.toMatchObject({
    ids: [number],
    branch: 0,
    step: number,
    timeMs: number,
    event: expect.anything(),
  });
  await set(element, { scenario: 'figure8' });
  await expect(next(page, 'error')).resolves.toEqual({
    code: 'unknownScenario',
    message: expect.stringContaining('"figure-8"'),
  });
  expect(problems).toEqual([]);
});

test('<raft-playground>: controls, layouts, language, parts and custom properties', QUICK, async () => {
  const { page, element, problems } = await embed('<raft-playground scenario="figure-8"></raft-playground>');
  await next(page, 'ready');
  const visible = () =>
    Promise.all(['.ring-slot', '.log-view', '.tools'].map((name) => element.locator(name).isVisible()));
  await expect.poll(visible).toEqual([true, false, false]);
  await set(element, { controls: 'mini' });
  await expect.poll(visible).toEqual([true, true, false]);
  await set(element, { controls: '', lang: 'zh' });
  await expect.poll(visible).toEqual([true, true, true]);
  await element.evaluate((node: Playground) => {
    node.goTo(1);
    while (node.cluster?.frame().header.messages === 0) node.step();
  });
  const { title } = JSON.parse(readFileSync(new URL('../../../scenarios/figure-8.json', import.meta.url), 'utf8'));
  await expect.poll(() => element.locator('[part="title"]').textContent()).toBe(title.zh);
  await expectStylable(element, ['playground', 'stage', 'node', 'message', 'link', 'toolbar', 'title', 'caption']);
  await reopen(element, { scenario: null, servers: '10' });
  for (const part of ['dense', 'dense-logs']) await element.locator(`[part~="${part}"]`).waitFor();

  await set(element, { layout: 'lab' });
  await expect(next(page, 'viewchange')).resolves.toEqual({ layout: 'lab', tab: 'diagram' });
  await set(element, { tab: 'rules' });
  await expect(next(page, 'viewchange')).resolves.toEqual({ layout: 'sandbox', tab: 'rules' });
  const reported = await element.evaluate(async (node) => {
    for (const tab of ['inspect', 'events']) node.setAttribute('tab', tab);
    await new Promise((resolve) => setTimeout(resolve));
    return heard.viewchange;
  });
  expect(reported).toEqual([{ layout: 'sandbox', tab: 'events' }]);
  await expect.poll(() => element.locator('.layout-switch').isVisible()).toBe(true);
  await set(element, { 'page-nav': '' });
  await expect.poll(() => element.locator('.layout-switch').isVisible()).toBe(false);
  expect(problems).toEqual([]);
});

test('<raft-playground>: loading, autoplay, tour, page-keys and keep', QUICK, async () => {
  const { page, element, problems } = await embed(`<div style="height: 300vh"></div>
    <raft-playground servers="3" preset="paper" controls loading="lazy" autoplay tour page-keys keep="one"><p>Fallback</p></raft-playground>`);
  await page.waitForLoadState('networkidle');
  await expect.poll(() => element.evaluate((node: Playground) => node.cluster)).toBeNull();
  await expect.poll(() => page.getByText('Fallback').isVisible()).toBe(true);
  await element.evaluate((node) => node.scrollIntoView());
  await next(page, 'ready');
  await expect.poll(() => page.getByText('Fallback').isVisible()).toBe(false);
  await element.locator('.tour-card').waitFor();
  const playing = () => element.evaluate((node: Playground) => node.playing);
  await expect.poll(playing).toBe(true);
  await element.evaluate((node) => (node.shadowRoot?.activeElement as HTMLElement | null)?.blur());
  await page.keyboard.press('k');
  await expect.poll(playing).toBe(false);

  await element.evaluate((node: Playground) => node.step(12));
  const before = await position(element);
  await keeps(page);
  await page.reload();
  await element.evaluate((node) => node.scrollIntoView());
  await next(page, 'ready');
  await expect.poll(async () => (await position(element)).hash).toBe(before.hash);
  expect(problems).toEqual([]);
});

test('<raft-contrast>: attributes, events, methods, parts and custom properties', QUICK, async () => {
  const { page, element, problems } = await embed(
    '<raft-contrast scenario="write-all" speed="0.01"><p>Fallback</p></raft-contrast>',
  );
  await next(page, 'ready');
  await expect.poll(() => page.getByText('Fallback').isVisible()).toBe(false);
  await expect.poll(() => element.locator('.speed-factor').textContent()).toContain('1/100');
  const playing = await element.evaluate((node: Contrast) => {
    node.play();
    const wasPlaying = node.playing;
    node.pause();
    node.cluster?.advanceTo(15, 1_000);
    node.refresh();
    return [wasPlaying, node.playing];
  });
  expect(playing).toEqual([true, false]);
  await expectStylable(element, ['playground', 'stage', 'node', 'message', 'link', 'toolbar', 'title', 'caption']);
  await element.evaluate((node: Contrast) => node.cluster?.act({ type: 'crash', server: 2 }));
  await element.locator('[data-act="restart 2"]').waitFor();

  await set(element, { lang: 'zh' });
  await expect.poll(() => element.locator('.design').textContent()).toBe(zhContrast.about.writeAll);
  await expect.poll(() => element.evaluate((node: Contrast) => node.cluster?.view().timeMs)).toBe(15);
  const { variants } = JSON.parse(
    readFileSync(new URL('../../../scenarios/async-primary.json', import.meta.url), 'utf8'),
  );
  await reopen(element, { scenario: 'async-primary', variant: variants[0].id });
  await expect.poll(() => element.locator('[data-do="variant"] :checked').textContent()).toBe(variants[0].title.zh);
  await set(element, { scenario: 'writeall', variant: null });
  await expect(next(page, 'error')).resolves.toEqual({
    code: 'unknownScenario',
    message: expect.stringContaining('"write-all"'),
  });
  await expect.poll(() => element.locator('[data-do="variant"] :checked').textContent()).toBe(variants[0].title.zh);
  expect(problems).toEqual([]);
});

test.each([
  ['raft-playground', 'controls', 'split-brain'],
  ['raft-contrast', '', 'write-all'],
])('<%s>: load and goTo resolve to whether their run or moment is shown', async (tag, attributes, id) => {
  const { page, element, problems } = await embed(`<${tag} ${attributes} scenario="${id}"></${tag}>`);
  await next(page, 'ready');
  const scenario = readFileSync(new URL(`../../../scenarios/${id}.json`, import.meta.url), 'utf8');
  const answers = await element.evaluate(async (node: Playground, text) => {
    const first = node.cluster;
    const superseded = node.load(text);
    const loaded = node.load(text);
    const moment = node.goTo('50ms');
    const shown = [await superseded, await loaded, node.cluster !== first, await moment, node.cluster?.view().timeMs];
    return [...shown, await node.goTo('later'), await node.load('{ "cluster": 1 }')];
  }, scenario);
  expect(answers).toEqual([false, true, true, true, 50, false, false]);
  await expect.poll(() => page.evaluate(() => heard.error?.length)).toBe(2);
  expect(problems).toEqual([]);
});

test('a field with the name of an attribute stays a field, also in a subclass', QUICK, async () => {
  const { page } = await embed('');
  const result = await page.evaluate(() => {
    const Playground = customElements.get('raft-playground') as new () => Playground;
    class Recording extends Playground {
      constructor() {
        super();
        Object.assign(this, { moves: [], loop: 3 });
      }
    }
    customElements.define('recording-figure', Recording);
    const element = document.createElement('recording-figure');
    return [Reflect.get(element, 'moves'), Reflect.get(element, 'loop'), element.getAttributeNames()];
  });
  expect(result).toEqual([[], 3, []]);
});

test('only a function replaces the method highlight, also that of a subclass', QUICK, async () => {
  const { page } = await embed('');
  const calls = await page.evaluate(() => {
    const calls: string[] = [];
    const Playground = customElements.get('raft-playground') as new () => Playground;
    class Logged extends Playground {
      override highlight(targets: string | null): void {
        calls.push(`subclass ${targets}`);
        super.highlight(targets);
      }
    }
    customElements.define('logged-figure', Logged);
    const element = document.createElement('logged-figure') as Logged;
    for (const value of ['S1', {}, (targets: string) => calls.push(`replacement ${targets}`), 'S2'])
      Object.assign(element, { highlight: value }).highlight(element.getAttribute('highlight'));
    return calls;
  });
  expect(calls).toEqual(['subclass S1', 'subclass [object Object]', 'replacement [object Object]', 'replacement S2']);
});

test('a page can add a method with the name of an attribute', async () => {
  const { page } = await embed('');
  const result = await page.evaluate(() => {
    const element = Object.assign(document.createElement('raft-playground'), { start: () => 'started' });
    return [element.start(), element.getAttribute('start')];
  });
  expect(result).toEqual(['started', null]);
});

test('a highlight that is assigned before the element is defined takes effect', async () => {
  const early = "Object.assign(document.querySelector('raft-playground'), { highlight: 'S2' })";
  const { element, problems } = await embed(
    `<raft-playground servers="5" show="ring"></raft-playground><script>${early}</script>`,
  );
  await element.locator('.server.highlighted[data-server="2"]').waitFor();
  await element.evaluate((node: Playground) => node.highlight('S1'));
  await element.locator('.server.highlighted[data-server="1"]').waitFor();
  expect(problems).toEqual([]);
});
