// build.html with a WebAssembly module in place of the editor's code.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { failureFile } from '../../../course/grader/failure-file.js';
import { grade } from '../../../course/grader/grade.js';
import { moduleNode } from '../../../course/grader/testing/modules.js';
import { STARTER } from '../../../course/grader/testing/sources.js';
import type { Failure } from '../../../course/grader/types.js';
import { target } from '../../../tools/scripts/build/paths.mjs';
import { faults } from '../support/axe.js';
import { chooseFile, openBuild, shownCode } from '../support/build-page.js';
import { useSite } from '../support/harness.js';

const site = useSite();

const MINE = `// mine\n${STARTER}`;
const PANICS = moduleNode(
  ({ emit }) => `${emit({ type: 'panic', text: '<b>oh</b>', at: 'src/node.rs:42' })} unreachable`,
);
const failureOf = (bytes: Uint8Array) => grade(bytes, { stage: 1 }).failure as Failure;

const drop = (page: Page, name: string, bytes: Uint8Array) =>
  page.evaluate(
    ([name, bytes]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([Uint8Array.from(bytes)], name));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    [name, [...bytes]] as const,
  );

test('a dropped module is tested, its failure is drawn, and the code is kept', { tags: 'quick' }, async () => {
  const { page, problems } = await openBuild(site, { source: MINE });
  await drop(page, 'my_raft.wasm', PANICS);
  await expect.poll(() => page.innerText('.failure')).toMatch(/panicked in S1\.onTimer.*<b>oh<\/b>.*src\/node\.rs:42/s);
  await expect.poll(() => page.getAttribute('.playground.own', 'data-hash')).toBe(failureOf(PANICS).hash);
  await page.click('#why');
  await expect.poll(() => page.innerText('.playground.own [data-slot="why"]')).toContain('panicked');
  await expect.poll(() => page.locator('#debug, #editor:visible, [data-do="debug-call"]:visible').count()).toBe(0);
  await page.click('#back');
  await expect.poll(() => page.innerText('.cm-content')).toContain('// mine');
  expect(problems).toEqual([]);
});

test('a module that is dropped from the disk is tested on plain HTTP too', { tags: 'chromium' }, async () => {
  // A snap cannot read the system's temporary folder.
  const folder = mkdtempSync(join(target, 'raft-drop-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'node.wasm');
  writeFileSync(file, PANICS);

  // A loopback address is a secure context, so the test's server answers under another name.
  const host = 'http://classroom.test/';
  const { page } = await site.visit('about:blank', { alone: true });
  await page.context().route(`${host}**`, async (route) => {
    const response = await route.fetch({ url: route.request().url().replace(host, site.url) });
    await route.fulfill({ response });
  });
  await page.goto(`${host}build.html`);
  await page.locator('.cm-content').waitFor();
  await expect.poll(() => page.evaluate(() => isSecureContext)).toBe(false);

  // A scripted DragEvent has no file on disk, for which Chromium would make a handle.
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [file], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, x: 200, y: 200, data });
  await expect.poll(() => page.innerText('.failure')).toContain('panicked');

  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.click('#reopen')]);
  writeFileSync(
    file,
    moduleNode(({ emit }) => emit({ type: 'panic', text: 'rebuilt' })),
  );
  await chooser.setFiles(file);
  await expect.poll(() => page.innerText('.failure')).toContain('rebuilt');
  await page.context().unrouteAll({ behavior: 'ignoreErrors' });
});

test('after a rebuild, one click reads the module again', { tags: 'chromium' }, async () => {
  const { page, problems } = await openBuild(site);
  // A real handle, to a file of the origin's private file system, stands for the one that the user would pick.
  const build = (bytes: Uint8Array) =>
    page.evaluate(
      async (bytes) => {
        const handle = await (await navigator.storage.getDirectory()).getFileHandle('node.wasm', { create: true });
        await new Blob([Uint8Array.from(bytes)]).stream().pipeTo(await handle.createWritable());
        Object.assign(window, { showOpenFilePicker: async () => [handle] });
      },
      [...bytes],
    );
  await build(PANICS);
  await page.click('#open-module');
  await expect.poll(() => page.innerText('.failure')).toContain('panicked');
  await expect.poll(() => faults(page)).toEqual([]);
  await build(moduleNode(() => '(loop $again (br $again))'));
  await page.evaluate(() => Reflect.set(window, 'showOpenFilePicker', undefined));
  await page.click('#reopen');
  await expect.poll(() => page.innerText('.failure')).toContain('does not return');
  expect(problems).toEqual([]);
});

test('the failure file of a module replays to the hash of the terminal', async () => {
  const failure = failureOf(PANICS);
  const { page, problems } = await openBuild(site, { stage: 3 });
  await chooseFile(page, 'failure.json', JSON.stringify(failureFile(PANICS, failure)));
  await page.click('#replay');
  await expect.poll(() => page.innerText('.failure')).toContain('src/node.rs:42');
  await expect.poll(() => page.getAttribute('.playground.own', 'data-hash')).toBe(failure.hash);
  await expect.poll(() => page.locator('.banner.error').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('a file that is no module, or is not compiled, leaves the code alone', async () => {
  const { page } = await openBuild(site, { source: MINE });
  await chooseFile(page, 'node.wasm', 'MZ');
  await expect.poll(() => page.innerText('.banner.error')).toContain('node.wasm is not a WebAssembly module');
  await drop(page, 'node.go', Buffer.from('package main'));
  await expect.poll(() => page.innerText('.banner.error')).toContain('does not compile node.go');
  await expect.poll(() => shownCode(page)).toBe(MINE);
});
