// The plainest static host: a copy of the built site in a sub-folder, with no special headers and no MIME type for wasm.

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';
import { at, dist } from '../../../tools/scripts/build/paths.mjs';

const BASE = '/~someone/raft/';
const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

export interface StaticHost {
  url: string;
  /** The copy, which a test may change. */
  folder: string;
  /** The paths that were requested, relative to `url`. */
  requests: string[];
  /** While false, every connection is dropped. */
  isUp: boolean;
  /** Paths that are answered with this status instead of their file. */
  statuses: Record<string, number>;
  /** Paths whose requests are never answered. */
  hanging: Set<string>;
  /** Redirects as `npx serve` does: an address loses `.html` and `/index`, and a folder is served also without its slash. */
  hasCleanAddresses?: boolean;
  /** Gives the scripts of each page a new nonce, and sends a policy that requires it. */
  addsNonces?: boolean;
}

/** Starts a host that lasts for the current test. `types` adds MIME types, by extension. `site` is the folder that is copied. */
export async function startStaticHost(
  headers: Record<string, string> = {},
  types: Record<string, string> = {},
  site = dist,
): Promise<StaticHost> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-site-'));
  await cp(site, folder, { recursive: true, filter: (path) => !/\.(js|css)\.map$/.test(path) });
  const host: StaticHost = { url: '', folder, requests: [], isUp: true, statuses: {}, hanging: new Set() };
  // A late request must not meet a connection that the server is closing as idle.
  const server = createServer({ keepAliveTimeout: 0 }, async (request, response) => {
    if (!host.isUp) return void request.socket.destroy();
    const { pathname } = new URL(request.url ?? '/', host.url);
    if (host.hasCleanAddresses && pathname.endsWith('.html'))
      return void response.writeHead(301, { Location: pathname.replace(/(\/index)?\.html$/, '') }).end();
    const named = pathname.slice(BASE.length).replace(/(^|\/)$/, '$1index.html');
    const candidates = host.hasCleanAddresses ? [`${named}.html`, `${named}/index.html`] : [];
    const path = candidates.find((one) => existsSync(join(folder, one))) ?? named;
    host.requests.push(path);
    if (host.hanging.has(path)) return;
    const status = host.statuses[path];
    if (status) return void response.writeHead(status).end();
    const isInside = (host.hasCleanAddresses ? `${pathname}/` : pathname).startsWith(BASE);
    const body = isInside ? await readFile(join(folder, path)).catch(() => null) : null;
    if (body && host.addsNonces && path.endsWith('.html')) {
      const nonce = `request${host.requests.length}`;
      const policy = `script-src 'nonce-${nonce}' 'strict-dynamic' 'wasm-unsafe-eval'; worker-src 'self'`;
      response.writeHead(200, { 'Content-Type': 'text/html', 'Content-Security-Policy': policy });
      return void response.end(String(body).replace(/<(script|link)/g, `$& nonce="${nonce}"`));
    }
    if (body)
      response.writeHead(200, {
        'Content-Type': { ...TYPES, ...types }[extname(path)] ?? 'application/octet-stream',
        ...headers,
      });
    else response.writeHead(404, { 'Content-Type': 'text/html' });
    response.end(body ?? (await readFile(join(dist, '404.html'))));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  host.url = `http://localhost:${(server.address() as AddressInfo).port}${BASE}`;
  onTestFinished(async () => {
    server.closeAllConnections();
    server.close();
    await rm(folder, { recursive: true });
  });
  return host;
}

/** Bakes a page with this body in the host's folder `blog`, and resolves to its address. */
export async function bakePost({ url, folder }: StaticHost, body: string): Promise<string> {
  const head =
    '<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">';
  await mkdir(join(folder, 'blog'));
  await writeFile(join(folder, 'blog/index.html'), `${head}<link rel="icon" href="data:,"><title>Post</title>${body}`);
  await promisify(execFile)(process.execPath, [at('bin/raft-playground.mjs'), 'bake', join(folder, 'blog')]);
  return `${url}blog/`;
}
