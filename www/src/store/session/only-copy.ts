// Whether deleting a stored session would lose something that the user has made.

import type { Session, StoredRun } from './session.js';

/** A damaged part of a session cannot be opened, and so does not count. */
export async function holdsOnlyCopy({ runs, author }: Session): Promise<boolean> {
  if (author?.draft || author?.text) return true;
  const checks = (Array.isArray(runs) ? runs : []).map((run) => isUnlistedWork(run).catch(() => false));
  return (await Promise.all(checks)).includes(true);
}

async function isUnlistedWork({ recent, recording, marks }: StoredRun): Promise<boolean> {
  // The site's list of recent runs has it, or the user has deleted it there.
  if (Object(recent).isSaved === true || !recording) return false;
  if (marks?.length) return true;
  const json = typeof recording === 'string' ? recording : await recording.text();
  const branches: { actions: unknown[] }[] = JSON.parse(json).branches;
  return branches.length > 1 || branches.some(({ actions }) => actions.length > 0);
}
