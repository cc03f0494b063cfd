// The picture of docs/devtools.md: Chrome's developer tools, paused at a breakpoint in election.rs.
//
// Chromium serves its DevTools front end on its debugging port. A second tab opens it and uses it by keyboard.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join, posix } from 'node:path';
import { chromium } from 'playwright-core';
import { findBrowser } from './browsers.mjs';
import { root } from './paths.mjs';

const SOURCE = 'raft-core/src/node/election.rs';
const CODE = 'self.voted_for = Some(candidate);';

/** The front end keeps its settings in localStorage. */
const SETTINGS = {
  'watch-expressions': ['raft.node()'],
  'sources-panel-split-view-state': { vertical: { size: 660 } },
  'sources-panel-navigator-split-view-state': { vertical: { size: 0, showMode: 'OnlyMain' } },
};

/**
 * @param {string} siteUrl
 * @param {string} path The PNG file to write.
 */
export async function screenshotDevtools(siteUrl, path) {
  const port = await freePort();
  const origin = `http://127.0.0.1:${port}`;
  const browser = await chromium.launch({
    executablePath: findBrowser('chromium'),
    args: ['--no-sandbox', `--remote-debugging-port=${port}`, `--remote-allow-origins=${origin}`],
  });
  try {
    const page = await browser.newPage({ reducedMotion: 'reduce' });
    await page.goto(`${siteUrl}#servers=3&seed=4`);
    await page.waitForFunction(() => globalThis.raft?.help);
    const { targetInfo } = await (await page.context().newCDPSession(page)).send('Target.getTargetInfo');

    const tools = await browser.newPage({ viewport: { width: 1440, height: 960 }, colorScheme: 'light' });
    await tools.addInitScript((settings) => {
      for (const [name, value] of Object.entries(settings)) localStorage.setItem(name, JSON.stringify(value));
    }, SETTINGS);
    const socket = `127.0.0.1:${port}/devtools/page/${targetInfo.targetId}`;
    await tools.goto(`${origin}/devtools/devtools_app.html?ws=${socket}&panel=console`);
    // The front end is attached once it shows what the page logs.
    await page.evaluate(() => raft.help());
    await tools.getByText('This list.').waitFor();

    await page.evaluate(() => {
      raft.cluster.runUntil({ type: 'leader' });
      void raft.stepInto(raft.last('voteGranted'));
    });
    await tools.getByText('Debugger paused').waitFor();
    await setBreakpoint(tools);
    for (const pane of ['Watch', 'Breakpoints', 'Scope']) await tools.getByText(pane, { exact: true }).click();
    await tools.keyboard.press('F8');
    await tools.getByText('Paused on breakpoint').waitFor();
    await tools.getByText('handle_request_vote').last().waitFor();
    await tools.locator('.watch-expression-title', { hasText: 'Object' }).click();
    await tools.keyboard.press('ArrowRight');
    await tools.getByText('votedFor', { exact: true }).filter({ visible: true }).waitFor();
    await tools.screenshot({ path });
  } finally {
    await browser.close();
  }
}

/** @param {import('playwright-core').Page} tools */
async function setBreakpoint(tools) {
  const line =
    readFileSync(join(root, SOURCE), 'utf8')
      .split('\n')
      .findIndex((text) => text.includes(CODE)) + 1;
  await tools.keyboard.press('Control+p');
  await tools.getByRole('dialog').waitFor();
  await tools.keyboard.type(`election.rs:${line}`);
  // The list is filtered some time after the last key, and nothing says when.
  await tools.waitForTimeout(4_000);
  await tools.getByRole('dialog').getByText(posix.dirname(SOURCE)).first().click();
  await tools.locator('.cm-line', { hasText: CODE }).waitFor();
  await tools.keyboard.press('Control+b');
  await tools.locator('.cm-breakpoint').first().waitFor();
}

/** @returns {Promise<number>} */
async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}
