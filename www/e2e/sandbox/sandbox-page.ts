// Opens the site's Sandbox, paused, and acts on it.

import type { Locator, Page } from 'playwright-core';
import type { Cluster } from '../../src/engine.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { ready } from '../support/element.js';
import type { Site } from '../support/harness.js';

export interface SandboxPage {
  page: Page;
  problems: string[];
  element: Locator;
  button(name: string): Locator;
  /** Runs `change` in the page, and draws its result. */
  act(change: (cluster: Cluster) => unknown): Promise<void>;
}

/** The run is at 500 ms. Of five servers, S2 leads. */
export async function openSandbox(site: Site, width = 1366, height = 660, servers = 5): Promise<SandboxPage> {
  const options = { viewport: { width, height }, reducedMotion: 'reduce' } as const;
  const { page, problems } = await site.visit(`#servers=${servers}&seed=1&preset=paper`, options);
  const element = await ready(page);
  async function act(change: (cluster: Cluster) => unknown): Promise<void> {
    const cluster = await element.evaluateHandle((node: RaftPlayground) => node.cluster as Cluster);
    await cluster.evaluate(change);
    await element.evaluate((node: RaftPlayground) => node.refresh());
  }
  await act((cluster) => void cluster.advance(500));
  return { page, problems, element, act, button: (name) => element.getByRole('button', { name, exact: true }) };
}

export const boxOf = (part: Locator): Promise<DOMRect> =>
  part.evaluate((node) => node.getBoundingClientRect().toJSON() as DOMRect);

export const overlap = (a: DOMRect, b: DOMRect): boolean =>
  a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;
