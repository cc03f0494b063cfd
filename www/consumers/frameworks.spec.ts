// A figure whose attributes are the props of a real React, Preact, Vue or Svelte component.

import { beforeAll, describe, expect, test } from 'vitest';
import type { RaftPlayground } from '../src/raft-playground.js';
import { serve, visit } from './support/browser.js';
import { Project } from './support/project.js';

type Props = Record<string, unknown>;

declare global {
  function defineElement(): Promise<void>;
  function mountFigure(framework: string, props: Props): Promise<void>;
  function setProps(props: Props): void;
}

const TOOLS = [
  'react@19.3.1',
  'react-dom@19.3.1',
  'preact@11.3.1',
  'vue@3.5.49',
  'svelte@5.66.0',
  '@mdx-js/mdx@3.2.1',
  'esbuild@0.28.2',
];
const SOURCE = 'servers 3\nelect S1\n> One.\ncrash S1\nelect S2\n> Two.';
const FIGURE = { source: SOURCE, show: 'ring caption' };

let project: Project;
beforeAll(async () => {
  project = await Project.with(TOOLS, 'frameworks');
  await project.run(process.execPath, ['build.js']);
});

async function open(framework: string, props: Props, { isDefinedLate = false } = {}) {
  const { page, problems } = await visit(await serve(project.folder));
  const figure = page.locator('raft-playground');
  if (!isDefinedLate) await page.evaluate(() => defineElement());
  await page.evaluate(({ framework, props }) => mountFigure(framework, props), { framework, props });
  await figure.waitFor({ state: 'attached' });
  await page.evaluate(() => defineElement());
  await figure.locator('[part~="node"]').first().waitFor();
  return {
    page,
    problems,
    figure,
    change: (next: Props) => page.evaluate((all) => setProps(all), { ...FIGURE, ...next }),
    isPlaying: () => figure.evaluate((it: RaftPlayground) => it.playing),
    caption: () => figure.locator('[part~="caption"]').textContent(),
    highlighted: () =>
      figure.locator('.server.highlighted').evaluateAll((all) => all.map((one) => one.getAttribute('data-server'))),
  };
}

describe.for(['React', 'Preact', 'Vue', 'Svelte'])('%s', (framework) => {
  const options = framework === 'React' || framework === 'Vue' ? { tags: 'quick' } : {};

  test.for([false, true])(
    'highlight is a prop and stays a method (defined late: %s)',
    options,
    async (isDefinedLate) => {
      const { page, problems, change, highlighted } = await open(
        framework,
        { ...FIGURE, highlight: 'S2' },
        { isDefinedLate },
      );
      await expect.poll(highlighted).toEqual(['2']);
      await change({ highlight: 'S1' });
      await expect.poll(highlighted).toEqual(['1']);
      await change({});
      await expect.poll(highlighted).toEqual([]);
      await page.getByRole('link', { name: 'The third server' }).hover();
      await expect.poll(highlighted).toEqual(['3']);
      expect(problems).toEqual([]);
    },
  );

  test.for([false, true])(
    'flags take booleans, strings and numbers (defined late: %s)',
    options,
    async (isDefinedLate) => {
      const props = { ...FIGURE, autoplay: false, controls: false, rest: true };
      const { figure, problems, change, isPlaying, caption } = await open(framework, props, { isDefinedLate });
      await expect.poll(caption).toBe('Two.');
      await expect(isPlaying()).resolves.toBe(false);

      await change({ rest: 1 });
      await expect.poll(caption).toBe('One.');
      await change({ rest: '' });
      await expect.poll(caption).toBe('Two.');
      await change({ autoplay: true, rest: false });
      await expect.poll(isPlaying).toBe(true);
      await change({ lang: 'zh' });
      await expect.poll(() => figure.evaluate((it) => it.matches('[lang="zh"]:not([autoplay],[rest])'))).toBe(true);
      await change({});
      await expect.poll(() => figure.getAttribute('lang')).toBeNull();
      expect(problems).toEqual([]);
    },
  );
});

test('in Preact, a prop that is null or has gone leaves no attribute', { tags: 'quick' }, async () => {
  const first = { ...FIGURE, autoplay: null, seed: null, loop: '', controls: 'none', start: 1 };
  const { figure, problems, change } = await open('Preact', first);
  const present = () =>
    figure.evaluate((it) => ['autoplay', 'seed', 'loop', 'controls', 'start'].filter((name) => it.hasAttribute(name)));
  await expect.poll(present).toEqual(['loop', 'controls', 'start']);
  await change({ controls: undefined });
  await expect.poll(present).toEqual([]);
  expect(problems).toEqual([]);
});

test('a Preact figure beside a Vue component stays a paused figure, and takes a bare `allow`', async () => {
  const { page, figure, problems, change, isPlaying } = await open('Preact', FIGURE);
  await page.evaluate(() => {
    // Vue announces itself with this global.
    Object.assign(globalThis, { __VUE__: true });
    document.createElement('raft-playground');
  });
  await change({ controls: null, autoplay: null, allow: true });
  await figure.getByRole('button', { name: 'Write' }).waitFor();
  await expect(isPlaying()).resolves.toBe(false);
  expect(problems).toEqual([]);
});

test('React gives the element the options of a block from the remark plugin', { tags: 'quick' }, async () => {
  const block = ['```raft', 'rest', 'loop', 'autoplay', 'height 320', SOURCE, '```'].join('\n');
  const props = JSON.parse(await project.run(process.execPath, ['post.js', block]));
  const { figure, problems, isPlaying } = await open('React', props);
  await expect(figure.evaluate((it) => it.matches('[rest=""][loop=""][autoplay=""][height="320"]'))).resolves.toBe(
    true,
  );
  await expect.poll(isPlaying).toBe(true);
  expect(problems).toEqual([]);
});
