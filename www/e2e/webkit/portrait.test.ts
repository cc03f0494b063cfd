// A snapshot of a view, from which GIFs are painted, has its text where WebKit draws it.

import { expect, onTestFinished, test } from 'vitest';
import { bundleTool } from '../../../tools/scripts/build/node-tool.mjs';
import { serveSite } from '../../../tools/scripts/build/site.mjs';
import { useWebKit } from './driver.js';

const browser = useWebKit();

test('centered text keeps its height', { tags: 'nightly' }, async () => {
  const { code } = await bundleTool('www/src/ui/graphics/dom-to-marks.ts');
  const page = `<!doctype html><svg width="200" height="100">
    <text x="20" y="50" font-size="20" dominant-baseline="central">x = 1</text></svg>
    <script type="module">${code}
    document.body.dataset.y = marksFromDom(document.querySelector('svg')).marks.find(({ kind }) => kind === 'text').y;</script>`;
  const site = await serveSite({ port: 0, pages: { 'text.html': page } });
  onTestFinished(site.close);
  await browser.open(`${site.url}text.html`);
  await expect.poll(() => browser.read('body', (body) => Math.abs(Number(body.dataset.y) - 50))).toBeLessThan(1);
});
