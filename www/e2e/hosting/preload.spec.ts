// A figure that needs the engine asks for its files without waiting for one another.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { holdBack, ready } from '../support/element.js';
import { useBlog } from '../support/foreign.js';
import { useSite } from '../support/harness.js';

const site = useSite();
const blog = useBlog();

/** Opens a page with one figure. The set fills with the names of the files that it asks for. */
async function open(page: Page, attributes: string): Promise<Set<string>> {
  const asked = new Set<string>();
  page.on('request', (request) => asked.add(request.url().replace(/.*\//, '')));
  const script = `<script type="module" src="${site.url}raft-playground.js"></script>`;
  const url = blog.publish(
    `${script}<raft-playground ${attributes} show="ring logs caption" home=""></raft-playground>`,
  );
  await page.goto(url, { waitUntil: 'commit' });
  return asked;
}

const newPage = async () => (await site.newContext()).newPage();

test.for(['scenario="split-brain"', 'source="elect S1" lang="zh"'])(
  'with %s, all files are asked for before the engine has arrived, and the engine before the views have',
  async (attributes) => {
    const usual = await newPage();
    const needed = await open(usual, attributes);
    await ready(usual);
    await usual.close();

    const page = await newPage();
    const releaseViews = await holdBack(page, '**/assets/application-*.js');
    const releaseEngine = await holdBack(page, '**/*.wasm');
    const asked = await open(page, attributes);
    await expect.poll(() => [...asked]).toContain('raft_wasm_bg.wasm');
    releaseViews();
    await expect.poll(() => [...needed].filter((name) => !asked.has(name) && name !== 'favicon.ico')).toEqual([]);
    releaseEngine();
    await ready(page);
  },
);
