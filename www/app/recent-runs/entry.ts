import type { StoredDraft, StoredRun } from '../../src/store/session/session.js';
import { ID_PATTERN, randomId } from '../../src/util/random-id.js';

/** What ties a run to its record and to its post. It is stored with the run, in the session and in the record. */
export interface Entry {
  /** Copies of the run have the same id. */
  id: string;
  /** The key for the run's present work. A run has none until the user acts in it. */
  key?: string | undefined;
  /** The keys of its earlier work. Writing the record deletes them. */
  replaces?: string[];
  /** In a session: the record has been written. If it is missing all the same, it has been deleted on purpose. */
  isSaved?: boolean;
  /** A `StoredDraft` as JSON. Only an earlier release has made one. */
  draft?: string | undefined;
}

/** Reads a stored entry, and leaves out what is damaged. */
export function readEntry(stored: unknown): Entry {
  const { id, key, replaces, isSaved, draft }: Record<string, unknown> = Object(stored);
  return {
    id: isText(id) && ID_PATTERN.test(id) ? id : randomId(),
    key: isText(key) ? key : undefined,
    // A stored entry may have a single key in place of the list.
    replaces: [replaces].flat().filter(isText),
    isSaved: isSaved === true,
    draft: isText(draft) ? draft : undefined,
  };
}

const isText = (value: unknown): value is string => typeof value === 'string';

/** All keys of a run begin with its first one, so an outdated key still finds the run. */
export const firstKey = (key: string): string => String(key).replace(/#.*/, '');
export const nextKey = (key?: string): string => (key ? `${firstKey(key)}#${randomId()}` : randomId());

/** The value of `Entry.draft`. */
export function draftOf({ draft, text }: StoredDraft): string | undefined {
  return draft || typeof text === 'string' ? JSON.stringify({ draft: draft ?? null, text: text ?? null }) : undefined;
}

/** Whether an earlier release stored a draft with the run, or captions and assertions for one. */
export const hasDraft = ({ recent, marks }: StoredRun): boolean =>
  readEntry(recent).draft !== undefined || Boolean(marks?.length);
