// The lessons that the user has finished, remembered in this browser.

const KEY = 'raft-playground:finished-lessons';

/** Empty if storage is unavailable or holds something else. */
export function finishedLessons(): Set<string> {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(KEY) ?? '[]');
    return new Set(Array.isArray(stored) ? stored.filter((id) => typeof id === 'string') : []);
  } catch {
    return new Set();
  }
}

export function markFinished(id: string): void {
  try {
    localStorage.setItem(KEY, JSON.stringify([...finishedLessons().add(id)]));
  } catch {
    // Storage is blocked or full. Lessons work without it.
  }
}

/** Calls `listener` now, and whenever a lesson may have been finished on another page. */
export function followProgress(listener: (finished: ReadonlySet<string>) => void): void {
  const update = () => listener(finishedLessons());
  addEventListener('storage', update);
  addEventListener('pageshow', update);
  update();
}
