// Keeps the address of the last captioned run. Going back to the Sandbox and posting again removes it from the browser's history.

const KEY = 'raft-playground-embed-run';

/** Returns whether the browser has stored it. */
export function saveRunDraft(hash: string): boolean {
  try {
    sessionStorage.setItem(KEY, hash);
    return true;
  } catch {
    return false;
  }
}

/** Empty if there is none. */
export function runDraft(): string {
  try {
    return sessionStorage.getItem(KEY) ?? '';
  } catch {
    return '';
  }
}
