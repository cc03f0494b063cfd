// Gives each open tab an id of its own, so that no two tabs write to the same record.

import { randomId } from '../../util/random-id.js';
import { readTab, writeTab } from './tab.js';

/** After a reload, the previous page may still hold the tab's lock for this long. */
const HANDOVER_MS = 400;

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

/** Whether an open page has claimed this tab id. A browser without locks cannot tell, so there every tab counts as open. */
export async function isTabOpen(id: string): Promise<boolean> {
  const locks = await navigator.locks?.query().catch(() => undefined);
  return locks?.held?.some(({ name }) => name === lockName(id)) ?? true;
}

const lockName = (id: string): string => `raft-playground ${id}`;

/** A busy page may see the time limit pass before it hears that the lock is free, so it asks once more. */
async function takeOver(id: string): Promise<boolean> {
  return (await lockTabId(id, { signal: AbortSignal.timeout(HANDOVER_MS) })) || lockTabId(id, { ifAvailable: true });
}

/** Takes a lock on a tab id for the life of the page. Resolves to `false` if another page holds it. */
function lockTabId(id: string, options: LockOptions): Promise<boolean> {
  if (!navigator.locks) return Promise.resolve(true);
  return new Promise((resolve) => {
    navigator.locks
      .request(lockName(id), options, (lock) => {
        resolve(lock !== null);
        return lock && new Promise<never>(() => {});
      })
      .catch(() => resolve(false));
  });
}
