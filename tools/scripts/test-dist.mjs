// npm run test:dist: the quick browser tests on dist/ as it is. A deployment runs this on the build that it uploads.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { dist } from './build/paths.mjs';
import { requireRust } from './build/prerequisites.mjs';
import { Missing, main, step } from './build/step.mjs';
import { ensureBrowser } from './checks/browsers.mjs';
import { buildRaftSim } from './checks/rust-checks.mjs';
import { quickInChromium } from './checks/web-checks.mjs';

main(async () => {
  if (!existsSync(join(dist, 'index.html'))) throw new Missing('There is no dist/ to test: run `npm run build` first.');
  // Some tests compare the page with the command-line program.
  await requireRust();
  await buildRaftSim(false);
  await ensureBrowser('chromium');
  await step('end-to-end tests in Chromium', quickInChromium);
});
