// A figure as one HTML file in real site generators, each set up with the steps that the Embed page shows.

import { existsSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { dist } from '../../tools/scripts/build/paths.mjs';
import { saved } from '../e2e/support/saving.js';
import { serve, visit } from './support/browser.js';
import { need, titled, withMkDocs, write } from './support/generator-setup.js';
import { Project } from './support/project.js';

/** It has the syntax of Markdown, MDX, Vue, Liquid, Nunjucks and Hugo, and gives the file a Chinese name. */
const TITLE = '选举 {{ a }} {% b %} {#c#} "d" <e> & $& *f* >}}';
const TEXT = `title ${TITLE}\nservers 3\nstart 1\nrest 1\nspeed 1\nelect S1\n> Elected.\nwrite x = 1\n> Written.`;
const HEAD = '<!doctype html><html lang="en"><meta charset="utf-8">';
/** Each site is built into this folder, and its parent is served. */
const OUTPUT = 'out/blog';

interface Followed {
  /** The code of the step between the folder and the post. */
  setting: string;
  /** Markdown with the pasted code. */
  post: string;
}

/** Downloads the figure, chooses the blog, types the path, and puts the file into the folder that the first step names. */
async function followSteps(project: Project, blog: string, path: string): Promise<Followed> {
  const url = `${await serve(dist)}embed-builder.html#${new URLSearchParams({ script: TEXT })}`;
  const { page } = await visit(url, { serviceWorkers: 'block' });
  const { name, bytes } = await saved(page.getByRole('button', { name: 'Download as one HTML file' }));
  await page.getByRole('radio', { name: blog }).check();
  await page.getByRole('textbox', { name: 'Your site’s path' }).fill(path);
  const steps = page.getByRole('dialog').getByRole('listitem');
  await write(project, { [(await steps.getByRole('code').first().innerText()) + name]: bytes });
  const [pasted, setting = ''] = await steps
    .getByRole('textbox')
    .evaluateAll((boxes: HTMLTextAreaElement[]) => boxes.map(({ value }) => value).reverse());
  await page.close();
  return { setting, post: titled('A post', `Before the figure.\n\n${pasted}\n\nAfter the figure.\n`) };
}

async function expectFigureToPlay(page: Page): Promise<void> {
  const frame = page.locator('iframe');
  const figure = frame.contentFrame().locator('raft-playground');
  const caption = (hasText: string) => figure.locator('[part="caption"]', { hasText }).waitFor();
  await page.getByText('After the figure.').waitFor();
  await expect.poll(() => frame.getAttribute('title')).toBe(TITLE);
  await caption('Elected.');
  await figure.getByRole('button', { name: 'Play', exact: true }).click();
  await caption('Written.');
  await expect.poll(() => figure.evaluate((node) => Math.abs(innerHeight - node.clientHeight))).toBeLessThan(2);
}

interface Site {
  /** It follows a link without loading a page. */
  hasRouter?: boolean;
  /** Presses the theme's own switch until the page is dark. */
  switchToDark?(page: Page): Promise<void>;
}

/** The figure plays on the home page, in the post after a link to it, and in the post as the server rendered it. */
async function expectSiteToWork(origin: string, { hasRouter = false, switchToDark }: Site = {}): Promise<void> {
  const home = `${origin}blog/`;
  const { page, problems } = await visit(home, { colorScheme: 'light', reducedMotion: 'reduce' });
  await page.waitForLoadState('networkidle');
  await expectFigureToPlay(page);
  await page.evaluate('window.isSameDocument = true');
  const first = await page.locator('iframe').elementHandle();
  await page.getByRole('link', { name: 'A post', exact: true }).filter({ visible: true }).first().click();
  await page.waitForURL((url) => url.href !== home);
  await expect.poll(() => first?.evaluate((node) => node.isConnected).catch(() => false)).toBe(false);
  await expectFigureToPlay(page);
  await expect.poll(() => page.evaluate('window.isSameDocument === true')).toBe(hasRouter);
  await page.reload({ waitUntil: 'networkidle' });
  await expectFigureToPlay(page);

  if (switchToDark) {
    const playground = page.frameLocator('iframe').locator('[part~="playground"]');
    const isDark = () =>
      playground.evaluate((node) => Number(/\d+/.exec(getComputedStyle(node).backgroundColor)) < 128);
    await expect.poll(isDark).toBe(false);
    await switchToDark(page);
    await expect.poll(isDark).toBe(true);
  }
  expect(problems).toEqual([]);
}

describe('a downloaded figure under /blog/', { tags: 'nightly' }, () => {
  test.for(['', 'blog'])('Hugo, with the path %j', async (path) => {
    await need('hugo', 'hugo', 'version');
    const project = await Project.create();
    const { setting, post } = await followSteps(project, 'Hugo', path);
    await write(project, {
      'hugo.toml': 'baseURL = "https://example.org/blog/"',
      'layouts/shortcodes/raft.html': setting,
      'layouts/_default/single.html': `${HEAD}{{ .Content }}`,
      'layouts/index.html': `${HEAD}{{ range .Site.RegularPages }}<a href="{{ .RelPermalink }}">{{ .Title }}</a>{{ .Content }}{{ end }}`,
      'content/posts/one.md': post,
    });
    await project.run('hugo', ['--minify', '--config', 'hugo.toml', '--destination', OUTPUT]);
    await expectSiteToWork(await serve(project.at('out')));
  });

  test('Hexo', async () => {
    const project = await Project.with(
      ['hexo@8.1.2', 'hexo-renderer-marked@7.0.1', 'hexo-generator-index@4.0.0'],
      'hexo',
    );
    const { setting, post } = await followSteps(project, 'Hexo', 'https://example.org/blog');
    await write(project, {
      '_config.yml': `url: https://example.org/blog\npublic_dir: ${OUTPUT}\ntheme: plain\n${setting}`,
      'themes/plain/layout/page.njk': `${HEAD}{{ page.content }}`,
      'themes/plain/layout/index.njk': `${HEAD}{% for post in page.posts.toArray() %}<a href="{{ url_for(post.path) }}">{{ post.title }}</a>{{ post.content }}{% endfor %}`,
      'source/_posts/one.md': post,
      'source/raft/election.md': titled('Election', 'A page beside the figure.'),
    });
    await project.tool('hexo', 'generate');
    expect(existsSync(project.at(`${OUTPUT}/raft/election.html`))).toBe(true);
    await expectSiteToWork(await serve(project.at('out')));
  });

  test.for(['', '/blog'])('Jekyll, with the path %j', async (path) => {
    await need('jekyll', 'jekyll', '--version');
    const project = await Project.create();
    const { post } = await followSteps(project, 'Jekyll', path);
    await write(project, {
      '_config.yml': 'baseurl: /blog\ndefaults: [{ scope: { path: "" }, values: { layout: page } }]',
      '_layouts/page.html': `${HEAD}{{ content }}`,
      'index.html': titled(
        'Home',
        '{% for post in site.posts %}<a href="{{ post.url | relative_url }}">{{ post.title }}</a>{{ post.content }}{% endfor %}',
      ),
      '_posts/2024-01-02-one.md': post,
    });
    await project.run('jekyll', ['build', '--destination', OUTPUT]);
    await expectSiteToWork(await serve(project.at('out')));
  });

  test.for([
    ['without HtmlBasePlugin', 'blog/'],
    ['with HtmlBasePlugin', ''],
  ] as const)('Eleventy, %s', async ([, path]) => {
    const project = await Project.with(['@11ty/eleventy@3.1.8']);
    const { setting, post } = await followSteps(project, 'Eleventy', path);
    await write(project, {
      'eleventy.config.js': `import { HtmlBasePlugin } from '@11ty/eleventy';
        export default function (eleventyConfig) {
          eleventyConfig.addGlobalData('layout', 'page.liquid');
          ${path ? '' : 'eleventyConfig.addPlugin(HtmlBasePlugin);'}
          ${setting}
        }`,
      '_includes/page.liquid': `${HEAD}{{ content }}`,
      'index.liquid':
        '{% for post in collections.posts %}<a href="posts/one/">{{ post.data.title }}</a>{{ post.content }}{% endfor %}',
      'posts/posts.json': '{ "tags": "posts" }',
      'posts/one.md': post,
      'raft/election.md': titled('Election', 'A post beside the figure.'),
    });
    await project.tool('eleventy', '--pathprefix=/blog/', `--output=${OUTPUT}`);
    expect(existsSync(project.at(`${OUTPUT}/raft/election/index.html`))).toBe(true);
    await expectSiteToWork(await serve(project.at('out')));
  });

  test('MkDocs Material, with instant navigation', async () => {
    const project = await withMkDocs();
    const origin = await serve(project.at('out'));
    const { post } = await followSteps(project, 'MkDocs', '/blog/');
    const palette = `[{ scheme: default, toggle: { icon: material/brightness-7, name: Dark } },
      { scheme: slate, toggle: { icon: material/brightness-4, name: Light } }]`;
    await write(project, {
      'mkdocs.yml': `site_name: Notes\nsite_url: ${origin}blog/\nplugins: [{ blog: { blog_dir: . } }]
theme: { name: material, font: false, features: [navigation.instant], palette: ${palette} }`,
      'docs/index.md': '# Notes',
      'docs/posts/one.md': post.replace('\n', '\ndate: 2024-01-02\n'),
    });
    await project.run(project.at('venv/bin/mkdocs'), ['build', '--site-dir', OUTPUT]);
    await expectSiteToWork(origin, { hasRouter: true, switchToDark: (page) => page.getByTitle('Dark').click() });
  });

  test('VitePress', async () => {
    const project = await Project.with(['vitepress@1.6.4']);
    const { post } = await followSteps(project, 'VitePress', '/blog/');
    await write(project, {
      '.vitepress/config.mjs': `export default { base: '/blog/', outDir: '${OUTPUT}' };`,
      'index.md': '[A post](./posts/one.md)\n\n<!--@include: ./posts/one.md-->',
      'posts/one.md': post,
    });
    await project.tool('vitepress', 'build');
    await expectSiteToWork(await serve(project.at('out')), {
      hasRouter: true,
      switchToDark: (page) => page.getByRole('switch').click(),
    });
  });

  test('Docusaurus', async () => {
    const react = ['react@19.3.1', 'react-dom@19.3.1', '@mdx-js/react@3.2.1'];
    const project = await Project.with(
      ['@docusaurus/core@3.10.2', '@docusaurus/preset-classic@3.10.2', ...react],
      'docusaurus',
    );
    const { post } = await followSteps(project, 'Docusaurus', '/blog/');
    const config = {
      title: 'Notes',
      url: 'https://example.org',
      baseUrl: '/blog/',
      trailingSlash: true,
      presets: [['classic', { docs: false, blog: { routeBasePath: '/' } }]],
      themeConfig: { navbar: { title: 'Notes' } },
    };
    await write(project, {
      'docusaurus.config.js': `export default ${JSON.stringify(config)};`,
      'blog/2024-01-02-one.md': post,
    });
    await project.tool('docusaurus', 'build', '--no-minify', '--out-dir', OUTPUT);
    await expectSiteToWork(await serve(project.at('out')), {
      hasRouter: true,
      switchToDark: (page) => page.getByRole('button', { name: 'Switch between dark and light' }).click(),
    });
  });

  test('Astro, with its client-side router', async () => {
    const project = await Project.with(['astro@7.5.8']);
    const { post } = await followSteps(project, 'Astro', '/blog');
    const pageWith = (link: string) => `---
import { ClientRouter } from 'astro:transitions';
import { Content } from '/src/one.md';
---
<html lang="en"><head><meta charset="utf-8"><ClientRouter /></head><body>${link}<Content /></body></html>`;
    await write(project, {
      'astro.config.mjs': `export default { base: '/blog', outDir: '${OUTPUT}' };`,
      'src/pages/index.astro': pageWith('<a href="/blog/posts/one/">A post</a>'),
      'src/pages/posts/one.astro': pageWith(''),
      'src/one.md': post,
    });
    await project.tool('astro', 'build');
    await expectSiteToWork(await serve(project.at('out')), { hasRouter: true });
  });
});
