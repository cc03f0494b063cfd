// Runs `npm start` until it has announced and serves the site, the package and the debug engine, and then stops it.
// The nightly workflow uses this, and its time limit ends the wait for a line that is never printed.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { root } from '../build/paths.mjs';

const SITE = `http://127.0.0.1:${process.env.PORT ?? 4173}/`;
const POLL_MS = 2000;
const PATHS = ['index.html', 'raft_debug_bg.wasm', 'docs/index.html', 'copied-files.json'];
/** The README tells readers to wait for these. */
const LINES = ['✓ package', '✓ debug engine'];

await checkStart();
// The second start finds everything built.
await checkStart();

async function checkStart() {
  // A process group of its own lets one signal stop npm and the server.
  const server = spawn('npm', ['start'], { cwd: root, stdio: ['ignore', 'pipe', 'inherit'], detached: true });
  const closed = once(server, 'close');
  const isRunning = () => server.exitCode === null && server.signalCode === null;
  let output = '';
  server.stdout.setEncoding('utf8').on('data', (text) => {
    output += text;
    process.stdout.write(text);
  });

  /** @type {(what: string, holds: () => boolean | Promise<boolean>) => Promise<void>} */
  const waitUntil = async (what, holds) => {
    while (isRunning()) {
      if (output.includes('✗')) throw new Error('A step of npm start failed.');
      if (await holds()) return;
      await setTimeout(POLL_MS);
    }
    throw new Error(`npm start ended before it ${what}.`);
  };

  try {
    for (const line of LINES) await waitUntil(`printed "${line}"`, () => output.includes(line));
    for (const path of PATHS) await waitUntil(`served ${path}`, () => isServed(path));
  } finally {
    if (server.pid !== undefined && isRunning()) process.kill(-server.pid);
    await closed;
  }
}

/** @param {string} path */
async function isServed(path) {
  const response = await fetch(SITE + path, { method: 'HEAD' }).catch(() => null);
  if (!response || response.statusText.includes('still being built')) return false;
  if (!response.ok) throw new Error(`${path}: ${response.status} ${response.statusText}`);
  return true;
}
