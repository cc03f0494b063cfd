// Asks the browser not to evict the site's storage when its disk fills up. Only the site's pages do so, and never a figure.

/** Set once the site has asked. Firefox asks the user in turn, and would do so on every page. */
const ASKED_KEY = 'raft-playground:asked-to-persist';

/** Call it when the user's own text or code is stored. */
export function persistStorage(): void {
  try {
    if (localStorage.getItem(ASKED_KEY) !== null) return;
    // A page on plain HTTP has no `navigator.storage`, and then has not asked.
    navigator.storage.persist().catch(() => {});
    localStorage.setItem(ASKED_KEY, 'true');
  } catch {
    // Where storage is blocked or full, the page says that the work is not being kept.
  }
}
