// Runs `npm start` until it serves the site, the package and the debug engine, and then stops it. The nightly workflow uses this.

import { spawn } from 'node:child_process';
import { setTimeout } from 'node:timers/promises';
import { root } from '../build/paths.mjs';

const SITE = `http://127.0.0.1:${process.env.PORT ?? 4173}/`;
const POLL_MS = 2000;

// A process group of its own lets one signal stop npm and the server.
const server = spawn('npm', ['start'], { cwd: root, stdio: ['ignore', 'inherit', 'inherit'], detached: true });
/** @returns {boolean} */
const isRunning = () => server.exitCode === null && server.signalCode === null;

try {
  for (const path of ['index.html', 'raft_debug_bg.wasm', 'docs/index.html', 'copied-files.json']) await waitFor(path);
} finally {
  if (server.pid !== undefined && isRunning()) process.kill(-server.pid);
}

/** @param {string} path */
async function waitFor(path) {
  while (isRunning()) {
    const response = await fetch(SITE + path, { method: 'HEAD' }).catch(() => null);
    if (response?.ok) return;
    if (response && !response.statusText.includes('still being built'))
      throw new Error(`${path}: ${response.status} ${response.statusText}`);
    await setTimeout(POLL_MS);
  }
  throw new Error(`npm start ended before it served ${path}.`);
}
