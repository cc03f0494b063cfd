// Tells those who publish figures that their engine is not the optimised one.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ENGINE } from './copy-files.mjs';

/**
 * A line for the report of `bake` or `copy`, if `dist` is a quick build. Only there the workshop begins with a copy of the engine.
 *
 * @param {string} dist
 * @returns {string[]}
 */
export function quickBuildNotice(dist) {
  const engine = readFileSync(join(dist, ENGINE));
  if (!readFileSync(join(dist, 'raft_workshop_bg.wasm')).subarray(0, engine.length).equals(engine)) return [];
  return [
    'This is the quick engine of `npm start`, which is larger. Before you publish, run `npm run build` in the clone and repeat this command.',
  ];
}
