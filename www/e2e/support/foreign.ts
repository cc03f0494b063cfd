// Someone else's site, on another origin, that pastes the code under test into a page.

import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll } from 'vitest';

export interface Blog {
  /** Serves a page with `body` in a column of 680 px, and `files` beside it. Returns its URL. */
  publish(body: string, files?: Record<string, string>): string;
}

export function useBlog(): Blog {
  let served: Record<string, string> = {};
  const server = createServer(({ url = '' }, response) => {
    const type = url.endsWith('.svg') ? 'image/svg+xml' : 'text/html; charset=utf-8';
    response.writeHead(200, { 'Content-Type': type, 'Cache-Control': 'no-store' }).end(served[url.slice(1)] ?? '');
  });
  beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
  afterAll(() => {
    server.closeAllConnections();
    server.close();
  });
  return {
    publish(body, files = {}) {
      const page = `<!doctype html><html lang="en"><title>A blog</title><body style="max-width: 680px">${body}`;
      served = { ...files, 'post.html': page };
      return `http://127.0.0.1:${(server.address() as AddressInfo).port}/post.html`;
    },
  };
}

/** A visit's problems, without the requests that cross origins: here they are the point. */
export const exceptForeign = (problems: string[]): string[] => problems.filter((one) => !one.startsWith('foreign: '));
