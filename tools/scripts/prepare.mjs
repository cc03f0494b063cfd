// npm's `prepare` hook: builds the package when another project installs it from git or from a folder.
//
// npm runs the same hook after `npm install` and `npm ci` in this repository, where nobody has asked for a build, and after
// `prepack`, which has built already. In those cases the project that npm works on is this one.

import { realpathSync } from 'node:fs';
import { root } from './build/paths.mjs';

// Installing a package must not download a compiler.
process.env.RUSTUP_AUTO_INSTALL = '0';

const project = process.env.npm_config_local_prefix;
if (project !== undefined && realpathSync(project) !== root) await import('./build.mjs');
