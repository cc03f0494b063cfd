// The browsers that the tests run in.

import { join } from 'node:path';
import { type Browser, type BrowserContext, type BrowserContextOptions, chromium, firefox } from 'playwright-core';
import { target } from '../../../tools/scripts/build/paths.mjs';
import { findBrowser } from '../../../tools/scripts/checks/browsers.mjs';
import { TEST_MS, WAIT_MS } from '../../testing/time-limits.js';

export type BrowserName = 'chromium' | 'firefox';

/** A snap has a temporary folder of its own, from which Playwright could not read a download. */
const downloadsPath = join(target, 'downloads');

const CHROMIUM_FLAGS = [
  '--headless',
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // What has been compiled for one page of the site is there for the next one.
  '--process-per-site',
];

/** A browser and how it opens a context, which is like one of a reader of its own. */
export interface Launched {
  browser: Browser;
  newContext(options: BrowserContextOptions): Promise<BrowserContext>;
  /** Whether pages of one context can look different. */
  canShare: boolean;
}

/**
 * The browser of the tests that need no flags of their own. With `E2E_SHELL`, that is Chromium's headless shell if it is there.
 * The other tests keep the whole browser, since the shell has no back-forward cache, for example.
 */
export function launchShared(name: BrowserName): Promise<Launched> {
  const shell = name === 'chromium' && process.env.E2E_SHELL && findBrowser('shell');
  return shell ? launchChromium(shell, [], []) : launch(name);
}

export function launch(
  name: BrowserName,
  chromiumFlags: string[] = [],
  withoutFlags: string[] = [],
): Promise<Launched> {
  const executablePath = findBrowser(name);
  if (!executablePath) throw new Error(`no ${name}: run \`npm test -- e2e\`, which installs one where it can`);
  return name === 'firefox'
    ? launchFirefox(executablePath)
    : launchChromium(executablePath, chromiumFlags, withoutFlags);
}

/**
 * A context has no service workers unless it asks for `serviceWorkers: 'allow'`: the site's would download every file and hide
 * requests from the tests' routes. Playwright's own `'block'` would log a warning in each page.
 */
async function openContext(browser: Browser, options: BrowserContextOptions): Promise<BrowserContext> {
  const context = await browser.newContext(options);
  context.setDefaultTimeout(WAIT_MS);
  if (options.serviceWorkers !== 'allow')
    await context.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
  return context;
}

async function launchChromium(executablePath: string, flags: string[], ignoreDefaultArgs: string[]): Promise<Launched> {
  const browser = await chromium.launch({
    executablePath,
    downloadsPath,
    ignoreDefaultArgs,
    args: [...CHROMIUM_FLAGS, ...flags],
    timeout: TEST_MS,
  });
  return { browser, canShare: true, newContext: (options) => openContext(browser, options) };
}

/**
 * A stock Firefox over WebDriver BiDi, as readers have it: Playwright's own build of Firefox would be a download from
 * elsewhere. What Playwright's support of BiDi lacks of what the tests ask for is done here.
 */
async function launchFirefox(executablePath: string): Promise<Launched> {
  const browser = await firefox.launch({
    channel: 'moz-firefox',
    executablePath,
    downloadsPath,
    timeout: TEST_MS,
    // Preferences are changed from the browser's own window.
    args: ['--remote-allow-system-access'],
    firefoxUserPrefs: {
      // Without a question to the reader, as with the permission that Chromium's contexts are given.
      'dom.events.testing.asyncClipboard': true,
      // As on a telephone, and in Chromium here: a page is as wide as its window.
      'ui.useOverlayScrollbars': 1,
      // Firefox's default, which Playwright changes: a page that is opened as a file cannot load modules.
      'security.fileuri.strict_origin_policy': true,
      // Playwright's clicks do not reach an iframe that runs in another process.
      'fission.webContentIsolationStrategy': 0,
    },
  });
  const prefer = await patch(sessionOf(browser));
  return {
    browser,
    canShare: false,
    async newContext({ permissions: _, reducedMotion, ...options }) {
      await prefer('ui.prefersReducedMotion', reducedMotion === 'reduce' ? 1 : 0);
      await prefer('javascript.enabled', options.javaScriptEnabled !== false);
      const context = await openContext(browser, options);
      await context.addInitScript(typeAsReadersDo);
      return context;
    },
  };
}

/** The part of Playwright's own side of a browser or page that speaks BiDi. */
interface Session {
  send(method: string, params: object): Promise<unknown>;
  emit(event: string, params: object): boolean;
}

/** Not public, like this whole channel; the version of playwright-core is fixed. */
function sessionOf(browser: Browser): Session {
  const { _connection } = browser as unknown as {
    _connection: { toImpl(of: Browser): { _browserSession: Session } };
  };
  return _connection.toImpl(browser)._browserSession;
}

/** Mends all sessions of a browser; resolves to what sets a preference. They hold for all contexts: the last one counts. */
async function patch(session: Session): Promise<(preference: string, value: number | boolean) => Promise<unknown>> {
  const ofAll: Session = Object.getPrototypeOf(session);
  const { send, emit } = ofAll;
  const call = (method: string, params: object) => send.call(session, method, params);

  const { contexts } = (await call('browsingContext.getTree', { 'moz:scope': 'chrome' })) as {
    contexts: { context: string }[];
  };
  const prefer = (preference: string, value: number | boolean) =>
    call('script.evaluate', {
      expression: `Services.prefs.set${typeof value === 'boolean' ? 'Bool' : 'Int'}Pref('${preference}', ${value})`,
      target: { context: contexts[0]?.context },
      awaitPromise: false,
    });

  ofAll.send = async function (this: Session, method, params) {
    if (method !== 'emulation.setMediaFeaturesOverride') return send.call(this, method, params);
    // Firefox 153 does not know this command.
    const { features } = params as { features: Record<string, unknown> };
    await prefer(
      'layout.css.prefers-color-scheme.content-override',
      features['prefers-color-scheme'] === 'dark' ? 0 : 1,
    );
    return {};
  };
  ofAll.emit = function (this: Session, event, params) {
    // What a script saves is no navigation, and Playwright wants a name for it.
    if (/^browsingContext\.download/.test(event)) Object.assign(params, { download: (params as { url: string }).url });
    return emit.call(this, event, params);
  };
  return prefer;
}

/** Playwright's `fill` would add to a number that is selected, not replace it, and edit without the browser's editor. */
function typeAsReadersDo(): void {
  Object.defineProperty(globalThis, '__pw_bidiInsertText', {
    get: () => (text: string) => void document.execCommand('insertText', false, text),
    // Playwright's own is not missed.
    set: () => undefined,
  });
}
