// Puts together a site that a release baked. Its folder lacks the files that an earlier release wrote too.

import { existsSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { at } from '../../tools/scripts/build/paths.mjs';
import { RELEASES, type Release } from './examples.js';

/** Every baked site had this file. */
const HOME = at('www/fixtures/e11a81e3/baked/raft/home.json');

/**
 * Copies the site over those of the same name from the earlier releases.
 *
 * @param site As in `091d067e/baked-notes`.
 */
export async function copyBakedSite(site: string, destination: string): Promise<void> {
  const [release, name = ''] = site.split('/');
  const folders = RELEASES.slice(0, RELEASES.indexOf(release as Release) + 1)
    .map((earlier) => at('www/fixtures', earlier, name))
    .filter(existsSync);
  if (folders.at(-1) !== at('www/fixtures', site)) throw new Error(`there is no fixture ${site}`);
  await cp(HOME, join(destination, 'raft/home.json'));
  for (const folder of folders) await cp(folder, destination, { recursive: true });
}
