// The browsers of the end-to-end tests: found, or installed with apt.

import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, delimiter, isAbsolute, join } from 'node:path';
import { aptInstall, canInstall } from '../build/apt.mjs';
import { ask } from '../build/run.mjs';
import { Missing, step } from '../build/step.mjs';

/** For each browser its names, the variable that goes before them, Debian's package, and what else would do. */
const BROWSERS = {
  chromium: {
    title: 'Chromium',
    variable: 'CHROME_PATH',
    package: 'chromium',
    orElse: 'Chromium or Chrome',
    candidates: [
      'chromium',
      'chromium-browser',
      'google-chrome',
      'google-chrome-stable',
      '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
      '/Applications/Chromium.app/Contents/MacOS/Chromium',
      // Last, since users have the whole browser, which behaves differently.
      'chromium-headless-shell',
    ],
  },
  // It opens a page in much less time than the whole browser.
  shell: {
    title: 'Chromium’s headless shell',
    variable: 'CHROME_PATH',
    package: 'chromium-headless-shell',
    orElse: 'Chromium or Chrome',
    candidates: ['chromium-headless-shell'],
  },
  firefox: {
    title: 'Firefox',
    variable: 'FIREFOX_PATH',
    package: 'firefox-esr',
    orElse: 'Firefox 153 or newer',
    candidates: ['firefox-esr', 'firefox', '/Applications/Firefox.app/Contents/MacOS/firefox'],
  },
};

/** @typedef {keyof typeof BROWSERS} BrowserName */

/**
 * Path of a browser that starts, or `undefined`. A snap comes last, because it cannot read or write most folders.
 *
 * @param {BrowserName} name
 */
export function findBrowser(name) {
  const { variable, candidates } = BROWSERS[name];
  if (process.env[variable]) return process.env[variable];
  const dirs = (process.env.PATH ?? '').split(delimiter);
  const found = candidates
    .flatMap((name) => (isAbsolute(name) ? [name] : dirs.map((dir) => join(dir, name))))
    .filter(existsSync);
  return found.sort((a, b) => Number(isSnap(a)) - Number(isSnap(b))).find(starts);
}

/** Ubuntu's `chromium-browser` is there even if the snap behind it is not. @param {string} path */
const starts = (path) => ask(path, ['--version']) !== undefined;

const MAX_SCRIPT_BYTES = 20_000;

/** A snap's command is a link to `snap`, or a script that runs such a link. @param {string} path */
function isSnap(path) {
  if (basename(realpathSync(path)) === 'snap') return true;
  const file = statSync(path);
  return file.isFile() && file.size < MAX_SCRIPT_BYTES && readFileSync(path, 'utf8').includes('/snap/bin/');
}

/** @param {BrowserName} name */
export function ensureBrowser(name) {
  const { title, variable, package: debian, orElse } = BROWSERS[name];
  return step(title, async (note) => {
    const chosen = process.env[variable];
    if (chosen && !starts(chosen))
      throw new Missing(`${variable} is ${chosen}, which does not start: set it to the path of ${orElse}.`);
    if (findBrowser(name)) return note('ready');
    if (canInstall()) await aptInstall([debian]);
    if (!findBrowser(name))
      throw new Missing(`No ${title} was found for the end-to-end tests: install ${orElse}, or set ${variable}.`);
    note('installed');
  });
}

/** Installs Chromium's headless shell where apt knows it. The tests can do without it. */
export const tryHeadlessShell = () =>
  step(BROWSERS.shell.title, async (note) => {
    const { package: debian } = BROWSERS.shell;
    if (!findBrowser('shell') && canInstall() && ask('apt-cache', ['show', debian])) await aptInstall([debian]);
    note(findBrowser('shell') ? 'ready' : 'not available, so the tests use the whole Chromium');
  });

/** The package's name in Debian 12, and in Ubuntu 26.04. */
const WEBKIT_DRIVERS = ['webkit2gtk-driver', 'webkitgtk-webdriver'];

/** WebKitGTK's WebDriver server, and a display for it, since it has no headless mode. */
export function ensureWebKit() {
  const isInstalled = () => ask('WebKitWebDriver', ['--help']) !== undefined && ask('Xvfb', ['-help']) !== undefined;
  return step('WebKitGTK', async (note) => {
    if (isInstalled()) return note('ready');
    for (const driver of WEBKIT_DRIVERS) if (!isInstalled() && canInstall()) await aptInstall([driver, 'xvfb']);
    if (!isInstalled())
      throw new Missing(`This group needs WebKitWebDriver and Xvfb: install xvfb, and ${WEBKIT_DRIVERS.join(' or ')}.`);
    note('installed');
  });
}
