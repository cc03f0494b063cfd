import { ID_PATTERN, randomId } from '../../src/util/random-id.js';

/** What ties a run to its record and to its post. It is stored with the run, in the session and in the record. */
export interface Entry {
  /** Copies of the run have the same id. */
  id: string;
  /** The record that this tab writes for the run. A run has none until the user acts in it. */
  key?: string | undefined;
  /** A record of the same run that no open tab writes. It is deleted when this one is written. */
  replaces?: string | undefined;
  /** The Author tab's draft and text as JSON, as they were last edited in this run. */
  draft?: string | undefined;
}

/** Reads a stored entry, and leaves out what is damaged. */
export function readEntry(stored: unknown): Entry {
  const text = (name: keyof Entry): string | undefined => {
    const value: unknown = Object(stored)[name];
    return typeof value === 'string' ? value : undefined;
  };
  const id = text('id') ?? '';
  return {
    id: ID_PATTERN.test(id) ? id : randomId(),
    key: text('key'),
    replaces: text('replaces'),
    draft: text('draft'),
  };
}

/** The value of `Entry.draft`. */
export function draftOf({ draft, text }: { draft?: unknown; text?: unknown }): string | undefined {
  return draft || typeof text === 'string' ? JSON.stringify({ draft: draft ?? null, text: text ?? null }) : undefined;
}
