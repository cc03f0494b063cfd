// npm run build: the optimised dist/ that ships. `npm run build:wasm` stops after the wasm modules.
// With `-- --quick` both use the profile of `npm start`.

import { setUp } from './lib/setup.mjs';
import { buildSite } from './lib/site.mjs';
import { main } from './lib/step.mjs';

main(async () => {
  await setUp({ quick: process.argv.includes('--quick') });
  if (process.argv[2] !== 'wasm') await buildSite();
});
