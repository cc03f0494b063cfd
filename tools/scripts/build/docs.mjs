// The manual: docs/, built into dist/docs/. It needs the bundled engine in dist/.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { manualPages } from '../docs/pages.mjs';
import { siteUrl } from '../site/page.mjs';
import { dist } from './paths.mjs';
import { runTool } from './run.mjs';
import { fingerprint, isCurrent, rebuild } from './stamp.mjs';
import { step } from './step.mjs';

/** A change to the site's other inputs empties dist/, which also makes this step run. */
const INPUTS = ['docs', 'www/docs', 'tools/scripts/docs'];

export const buildDocs = () =>
  step('docs', async (note) => {
    const pages = manualPages();
    const print = fingerprint([...INPUTS, ...pages.map(({ source }) => source)], [siteUrl()]);
    if (isCurrent('docs', print, [join(dist, 'docs/search.json')])) return note('ready');
    await rebuild('docs', print, async () => {
      rmSync(join(dist, 'docs'), { recursive: true, force: true });
      await runTool('eleventy', ['--config=tools/scripts/docs/eleventy.config.mjs', '--quiet'], {
        from: '@11ty/eleventy',
      });
    });
    note(`${pages.length} pages built into dist/docs/`);
  });
