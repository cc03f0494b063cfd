// What the user has finished, remembered in this browser.

/** Each list is stored as an array of ids. */
const KEYS = {
  lessons: 'raft-playground:finished-lessons',
  challenges: 'raft-playground:solved-challenges',
  /** The challenges whose hints or solution the user has seen. */
  revealedChallenges: 'raft-playground:revealed-challenges',
  /** The challenges that were solved after that. */
  helpedChallenges: 'raft-playground:helped-challenges',
  /** The stages of Build that the user's own code has passed. */
  stages: 'raft-playground:passed-stages',
};

type List = keyof typeof KEYS;

/** Empty if storage is unavailable or holds something else. */
export function finished(list: List): Set<string> {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(KEYS[list]) ?? '[]');
    return new Set(Array.isArray(stored) ? stored.filter((id) => typeof id === 'string') : []);
  } catch {
    return new Set();
  }
}

export function markFinished(id: string, list: List = 'lessons'): void {
  try {
    localStorage.setItem(KEYS[list], JSON.stringify([...finished(list).add(id)]));
  } catch {
    // Storage is blocked or full. Lessons and challenges work without it.
  }
}

/** Calls `listener` with the finished lessons now, and whenever something may have been finished on another page. */
export function followProgress(listener: (lessons: ReadonlySet<string>) => void): void {
  const update = () => listener(finished('lessons'));
  addEventListener('storage', update);
  addEventListener('pageshow', update);
  update();
}

/** The finished lessons and the solved challenges, with or without help. No id is that of both a lesson and a challenge. */
export const finishedAll = (): Set<string> =>
  new Set([...finished('lessons'), ...finished('challenges'), ...finished('helpedChallenges')]);
