// What makes the built site an npm package. It is added to dist/ after `buildSite`.

import { join } from 'node:path';
import { writeBaker } from './package/baker.mjs';
import { writeBundlerModules } from './package/bundlers.mjs';
import { writeContents } from './package/contents.mjs';
import { writeDeclarations } from './package/declarations.mjs';
import { writeLightScript } from './package/light-script.mjs';
import { writeManifest } from './package/manifest.mjs';
import { dist } from './paths.mjs';
import { fingerprint, isCurrent, rebuild } from './stamp.mjs';
import { step } from './step.mjs';

/** The sources are not among them: when they change, the site's build empties dist/. */
const INPUTS = [
  'tools/scripts/build/package.mjs',
  'tools/scripts/build/package',
  'tools/tsconfig.types.json',
  'Cargo.lock',
  'LICENSE-MIT',
];

export const buildPackage = () =>
  step('package', async (note) => {
    const print = fingerprint(INPUTS);
    if (isCurrent('package', print, [join(dist, 'copied-files.json')])) return note('ready');
    await rebuild('package', print, async () => {
      writeBundlerModules();
      await writeBaker();
      const lightModules = await writeLightScript();
      // It imports an npm package, which a fresh clone has only after the set-up.
      const { writeLicenses } = await import('./package/licenses.mjs');
      await writeLicenses(lightModules);
      await writeDeclarations(await writeManifest());
      writeContents();
    });
    note('types, manifest and licences added to dist/');
  });
