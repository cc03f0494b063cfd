// Gives each open tab an id of its own, so that no two tabs write to the same record.

import { randomId } from '../../util/random-id.js';
import { readTab, writeTab } from './tab.js';

/** After a reload, the previous page may still hold the tab's lock for this long. */
const HANDOVER_MS = 400;
const IN_USE_KEY = 'raft-playground-tab-in-use';

interface TabIds {
  own: string;
  cameFrom: string;
  /** The tab had no id, so it has no stored session. */
  isNew: boolean;
}

let tabIds: Promise<TabIds> | undefined;

/**
 * Gets the id of this tab. A duplicated tab inherits the id of the original, and takes a new one if the original is
 * still open. `cameFrom` is the inherited id. Rejects where storage is forbidden.
 */
export function claimTabId(): Promise<TabIds> {
  tabIds ??= (async () => {
    const before = readTab();
    if (before !== null && (await takeOver(before))) return { own: before, cameFrom: before, isNew: false };
    const own = randomId();
    await lockTabId(own, { ifAvailable: true });
    writeTab(own);
    return { own, cameFrom: before ?? own, isNew: before === null };
  })();
  return tabIds;
}

/** A busy page may see the time limit pass before it hears that the lock is free, so it asks once more. */
async function takeOver(id: string): Promise<boolean> {
  return (await lockTabId(id, { signal: AbortSignal.timeout(HANDOVER_MS) })) || lockTabId(id, { ifAvailable: true });
}

/** Takes a lock on a tab id for the life of the page. Resolves to `false` if another page holds it. */
function lockTabId(id: string, options: LockOptions): Promise<boolean> {
  if (!navigator.locks) return Promise.resolve(markInUse(id));
  return new Promise((resolve) => {
    navigator.locks
      .request(`raft-playground ${id}`, options, (lock) => {
        resolve(lock !== null);
        return lock && new Promise<never>(() => {});
      })
      .catch(() => resolve(false));
  });
}

/** Plain http has no locks. A page removes this mark when it is left, so only a duplicate of an open page inherits it. */
function markInUse(id: string): boolean {
  if (sessionStorage.getItem(IN_USE_KEY) === id) return false;
  const mark = () => sessionStorage.setItem(IN_USE_KEY, id);
  mark();
  addEventListener('pageshow', mark);
  addEventListener('pagehide', () => sessionStorage.removeItem(IN_USE_KEY));
  return true;
}

/** Calls `onStale` if Back or Forward restores this page after another page of the tab has opened the same session. */
export function watchStale(session: string, signal: AbortSignal, onStale: () => void): void {
  const key = `raft-playground-page ${session}`;
  const page = String(performance.timeOrigin);
  sessionStorage.setItem(key, page);
  const check = ({ persisted }: PageTransitionEvent) => persisted && sessionStorage.getItem(key) !== page && onStale();
  addEventListener('pageshow', check, { signal });
}
