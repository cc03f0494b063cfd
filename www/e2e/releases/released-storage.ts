// Fills a browser's storage with what a release left there.

import type { Page } from 'playwright-core';
import { fixture, type Release } from '../../testing/examples.js';
import { type Site, type Visit, watch } from '../support/harness.js';

interface Store {
  name: string;
  keyPath: string | null;
  indexes: { name: string; keyPath: string }[];
  records: { key: string; value: unknown }[];
}

interface Contents {
  local: Record<string, string>;
  session: Record<string, string>;
  databases: { name: string; version: number; stores: Store[] }[];
}

interface SavedContents extends Contents {
  /** The address of the site that wrote it. Some keys and drafts contain that address, or its path. */
  site: string;
  savedAt: number;
}

interface ShownRun {
  step: number;
  branches: number;
  traceHash: string;
}

interface Members {
  voters: number[];
  learners: number[];
}

/** A run that was saved in the middle of a membership change. */
export interface MembershipChange {
  run: ShownRun;
  /** The leader's configuration when the run was saved. */
  saved: Members;
  /** The configuration that the user asked for. */
  completed: Members;
}

/** The storage of a tab that was left, paused, in the middle of a membership change. */
export interface MembershipFixture extends SavedContents {
  expected: MembershipChange & { address: string };
}

interface StorageFixture extends SavedContents {
  /** What the release's pages showed. */
  expected: {
    /** Oldest first. */
    runs: ShownRun[];
    /** A caption in the Author tab's draft of the first run. Not every fixture has one. */
    draft?: string;
    text: string;
    /** A post of the last run. All of its captions but `typed` are generated. */
    post: { title: string; typed: string; address: string; moments: [step: number, text: string][] };
    attempt: { challenge: string; moves: string[] };
  };
}

type Tab = 'new tab' | 'same tab';

const FILE = 'browser-storage.json';
const SESSIONS_DATABASE = 'raft-playground';
const HOUR_MS = 3_600_000;

export const storageOf = (release: Release): StorageFixture => JSON.parse(fixture(release, FILE));

/** Opens a page of the site with that storage. */
export async function visitWithStorage(
  site: Site,
  release: Release,
  path: string,
  tab: Tab = 'new tab',
  file = FILE,
): Promise<Visit> {
  const page = await openWithStorage(site, release, tab, file);
  const problems = watch(page, new URL(site.url).origin);
  await page.goto(site.url + path);
  return { page, problems };
}

/**
 * Opens an empty page an hour after the release stored its work, so that nothing has expired. A new tab gets no sessions,
 * because an import from them would hide an unreadable list.
 */
export async function openWithStorage(site: Site, release: Release, tab: Tab, file: string): Promise<Page> {
  const stored = fixture(release, file);
  const [from, to] = [new URL(JSON.parse(stored).site), new URL(site.url)];
  // A key has the page's path between spaces, or is that path.
  const json = stored
    .replaceAll(from.href, to.href)
    .replaceAll(` ${from.pathname} `, ` ${to.pathname} `)
    .replaceAll(`"${from.pathname}"`, `"${to.pathname}"`);
  const { savedAt, local, session, databases } = withUndefined(JSON.parse(json)) as SavedContents;
  const lists = { local, session: {}, databases: databases.filter(({ name }) => name !== SESSIONS_DATABASE) };

  const context = await site.newContext({ reducedMotion: 'reduce' });
  await context.clock.setFixedTime(savedAt + HOUR_MS);
  const page = await context.newPage();
  const empty = `${site.url}empty`;
  await page.route(empty, (route) =>
    route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' }),
  );
  await page.goto(empty);
  await page.unroute(empty);
  await fill(page, tab === 'same tab' ? { local, session, databases } : lists);
  return page;
}

/** IndexedDB can hold `undefined`, which the fixture writes as "$undefined". */
function withUndefined(value: unknown): unknown {
  if (value === '$undefined') return undefined;
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return value.map(withUndefined);
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withUndefined(inner)]));
}

function fill(page: Page, contents: Contents): Promise<void> {
  return page.evaluate(async ({ local, session, databases }) => {
    Object.assign(localStorage, local);
    Object.assign(sessionStorage, session);
    for (const database of databases) {
      const request = indexedDB.open(database.name, database.version);
      request.onupgradeneeded = () => {
        for (const { name, keyPath, indexes, records } of database.stores) {
          const store = request.result.createObjectStore(name, { keyPath });
          for (const index of indexes) store.createIndex(index.name, index.keyPath);
          for (const { key, value } of records) store.put(value, keyPath === null ? key : undefined);
        }
      };
      await new Promise((onsuccess, onerror) => Object.assign(request, { onsuccess, onerror }));
      request.result.close();
    }
  }, contents);
}
