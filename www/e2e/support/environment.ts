// What the test files of a worker share: the built site as its strictest host would serve it, and one browser.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Connect } from 'vite';
import type { Environment } from 'vitest/runtime';
import { dist } from '../../../tools/scripts/build/paths.mjs';
import { serveSite } from '../../../tools/scripts/build/site.mjs';
import { POLICY } from '../../../tools/scripts/site/policy.mjs';
import { Home } from './home.js';
import { type BrowserName, type Launched, launchShared } from './launch.js';

/** Nothing in the site may assume that it lives at the root of its host. */
const SUB_PATH = '/some/sub/path/';

export interface Shared extends Launched {
  /** Address of the site, ending in a slash. */
  url: string;
  home: Home;
  close(): Promise<void>;
}

declare global {
  var browserName: BrowserName;
  /** Starts what is shared when the first file asks for it. */
  var shared: () => Promise<Shared>;
  /** Closes what is shared, so that the next file starts it again. */
  var closeShared: () => Promise<void>;
}

/** The site's policy would forbid what runner.html is for, so a host must leave that page to its own. */
const middleware: Connect.NextHandleFunction = async (request, response, next) => {
  if (request.url !== `${SUB_PATH}runner.html`) return next();
  response.writeHead(200, { 'Content-Type': 'text/html' }).end(await readFile(join(dist, 'runner.html')));
};

async function start(name: BrowserName): Promise<Shared> {
  const pages = { 'host-page.html': await readFile(new URL('host-page.html', import.meta.url), 'utf8') };
  const server = await serveSite({
    port: 0,
    base: SUB_PATH,
    headers: { 'Content-Security-Policy': POLICY },
    pages,
    middleware,
  });
  const launched = await launchShared(name);
  return {
    ...launched,
    url: server.url,
    home: new Home(launched, server.url),
    async close() {
      await launched.browser.close();
      await server.close();
    },
  };
}

export default {
  name: 'site',
  viteEnvironment: 'ssr',
  setup(global: typeof globalThis, { browser }) {
    global.browserName = browser;
    let started: Promise<Shared> | undefined;
    global.shared = () => {
      started ??= start(browser);
      return started;
    };
    global.closeShared = async () => {
      const running = started;
      started = undefined;
      await (await running)?.close();
    };
    return { teardown: global.closeShared };
  },
} satisfies Environment;
