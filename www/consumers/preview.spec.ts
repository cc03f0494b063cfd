// `raft-playground preview`, from the installed tarball.

import { rename, rm, writeFile } from 'node:fs/promises';
import { get } from 'node:http';
import { beforeAll, expect, test } from 'vitest';
import { visit } from './support/browser.js';
import { Project } from './support/project.js';

const story = (caption: string) => `servers 3\nelect S1\n> ${caption}`;

let project: Project;
beforeAll(async () => {
  project = await Project.with([]);
});

const preview = () => project.serve('raft-playground', 'preview', 'post.md', '--port', '0');

/** Replaces the file, as many editors do. */
async function save(...blocks: string[]): Promise<void> {
  await writeFile(project.at('post.tmp'), blocks.map((text) => `~~~raft\n${text}\n~~~\n`).join(''));
  await rename(project.at('post.tmp'), project.at('post.md'));
}

test('the page follows edits, and shows a mistake in place of its figure', { tags: 'quick' }, async () => {
  await save(story('First.'), 'elcet <b>');
  const { page, problems } = await visit(await preview(), { viewport: { width: 800, height: 1400 } });
  const figures = page.locator('raft-playground');
  await figures.locator('[part~="node"]').first().waitFor();
  await expect
    .poll(() => page.getByRole('alert').allTextContents())
    .toEqual([expect.stringMatching(/^post\.md:7: .*"elect"\?\n {2}elcet <b>$/)]);
  const unchanged = await figures.elementHandle();

  await save(story('First.'), story('Second.'));
  await figures.nth(1).locator('[part~="caption"]', { hasText: 'Second.' }).waitFor();
  await expect.poll(() => page.getByRole('alert').count()).toBe(0);
  await expect.poll(() => unchanged?.evaluate(({ isConnected }) => isConnected)).toBe(true);
  expect(problems).toEqual([]);
});

test('an edited figure stays at its caption, also after a mistake', async () => {
  const text = (last: string, first = '> One.') =>
    `servers 3\nelect S1\n${first}\ncrash S1\nelect S2\n> Two.\nrestart S1\n> ${last}`;
  await save(story('Other.'), text('Three.'));
  const { page, problems } = await visit(await preview(), { viewport: { width: 800, height: 1400 } });
  const figure = page.locator('raft-playground').nth(1);
  const shows = (caption: string) => figure.locator('[part~="caption"]', { hasText: caption }).waitFor();
  await figure.locator('[part~="node"]').first().waitFor();
  await shows('Two.');
  await figure.evaluate((element: HTMLElement & { goTo(caption: number): unknown }) => element.goTo(3));

  await save(story('Other.'), text('Edited.'));
  await shows('Edited.');
  await save(story('Other.'), text('Edited.', 'elcet'));
  await page.getByText('there is no command').waitFor();
  await save(story('Other.'), text('Edited.', ''));
  await shows('Edited.');
  await save(story('Other.'), text('Edited.', '> New.'));
  await shows('New.');
  await save(story('Other.'), `rest 2\n${text('Edited.', '> New.')}`);
  await shows('Two.');
  expect(problems).toEqual([]);
});

test('it shows a block inside a tag, and warns of blocks that it or the plugins do not read', async () => {
  const indented = `~~~raft\n${story('Inside.')}\n~~~`.replace(/^/gm, '    ');
  const post = `~~~Raft\n${story('First.')}\n~~~\n{% highlight raft %}\n\n<Tabs>\n  <Tab>\n${indented}\n  </Tab>\n</Tabs>`;
  await writeFile(project.at('post.md'), post);
  const { page, problems } = await visit(await preview(), { viewport: { width: 800, height: 1400 } });
  await page.locator('[part~="caption"]', { hasText: 'Inside.' }).waitFor();
  await expect
    .poll(() => page.getByRole('alert').allTextContents())
    .toEqual([
      expect.stringMatching(/^post\.md:1: warning: the Markdown plugins leave this block as code/),
      expect.stringMatching(/^post\.md:6: warning: this raft block is not read/),
    ]);
  expect(problems).toEqual([]);
});

test('it outlives its file, and shows a figure that needs the engine', async () => {
  await save();
  const { page, problems } = await visit(await preview());
  await page.getByText('there is no raft block').waitFor();
  await rm(project.at('post.md'));
  await page.getByText('there is no file post.md').waitFor();
  await save(`show ring metrics\n${story('Back.')}`);
  await page.locator('raft-playground:not([baked]) [part~="node"]').first().waitFor();
  expect(problems).toEqual([]);
});

test('it serves no other file, and no other host name', async () => {
  await save(story('First.'));
  const { port } = new URL(await preview());
  const status = (path: string, host = 'localhost') =>
    new Promise((resolve, reject) => {
      get({ host: '127.0.0.1', port, path, headers: { host } }, (reply) => resolve(reply.resume().statusCode)).on(
        'error',
        reject,
      );
    });
  await expect(status('/figures.json')).resolves.toBe(200);
  await expect(status('/figures.json', 'other.invalid')).resolves.toBe(403);
  for (const path of ['/post.md', '/package.json', '/raft/../package.json', '/raft/%2e%2e/package.json', '//%'])
    await expect(status(path)).resolves.toBe(404);
  await expect(project.tool('raft-playground', 'preview', 'post.md', '--port', port)).rejects.toThrow('is in use');
});
