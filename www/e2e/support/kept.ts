// What a page keeps in the browser for the next time.

import type { Page } from 'playwright-core';
import { expect } from 'vitest';

/** Waits until the page keeps its session: a cluster is shown before there is where to keep it. */
export async function keeps(of: Page): Promise<void> {
  const since = await of.evaluate(() => Date.now() - performance.now());
  await expect.poll(async () => (await stored(of)).some(({ at }) => at >= since)).toBe(true);
}

/** What is stored in this browser. */
export function stored(of: Page): Promise<{ key: string; at: number; panel: string }[]> {
  return of.evaluate(
    () =>
      new Promise((resolve) => {
        const asked = indexedDB.open('raft-playground');
        // There is none yet, or no more: one made here would lack what the page keeps in it.
        asked.onupgradeneeded = () => asked.transaction?.abort();
        // While a browser drops it, it cannot be opened at all.
        asked.onerror = () => resolve([]);
        asked.onsuccess = () => {
          const db = asked.result;
          const all = db.transaction('sessions').objectStore('sessions').getAll();
          all.onsuccess = () => {
            db.close();
            resolve(all.result);
          };
        };
      }),
  );
}

/** Puts something else into all sessions that are stored, as if they were damaged. */
export function changeStored(of: Page, change: object): Promise<void> {
  return of.evaluate(
    (change) =>
      new Promise((resolve, reject) => {
        const asked = indexedDB.open('raft-playground');
        asked.onerror = reject;
        asked.onsuccess = () => {
          const writing = asked.result.transaction('sessions', 'readwrite');
          const sessions = writing.objectStore('sessions');
          const all = sessions.getAll();
          all.onsuccess = () => {
            for (const session of all.result) sessions.put({ ...session, ...change });
          };
          writing.oncomplete = () => {
            asked.result.close();
            resolve();
          };
        };
      }),
    change,
  );
}
