// The ignore list of the source maps.

import { listFolder } from './folders.mjs';
import { anyModule, at, either } from './paths.mjs';

/** A debugger hides these frames and never steps into them. The debug engine calls the reader at every line. */
const IGNORED_BY_DEBUGGER = either(
  /node_modules|\/generated\//,
  anyModule(
    'debugger/async-stack',
    'debugger/debug-engine/rust-value',
    ...listFolder(at('www/src/debugger/reader'))
      .filter((file) => file.endsWith('.ts'))
      .map((file) => `debugger/reader/${file.replace(/\.ts$/, '')}`),
  ),
);

/** Unlike the ids of modules, this path has backslashes on Windows. @param {string} path */
export const isIgnoredByDebugger = (path) => IGNORED_BY_DEBUGGER.test(path.replaceAll('\\', '/'));
