// The unfinished attempts at challenges, stored in this browser. Each has a key of its own, so no write touches another.

import { claimTabId, isTabOpen } from '../../src/state/session/tab-claim.js';
import { randomId } from '../../src/util/random-id.js';

const KEY_PREFIX = 'raft-playground:attempt:';
const MAX_ATTEMPTS = 20;
const MAX_AGE_MS = 30 * 24 * 60 * 60_000;

export interface StoredAttempt {
  /** As in the address: an id, a URL or the text of a file. */
  challenge: string;
  /** As in the address. */
  moves: string;
  /** The number of moves, waits and answers included. */
  count: number;
  /** The time of the last move. */
  at: number;
  /** The id of the tab that stored it. */
  tab: string;
}

type KeyedAttempt = StoredAttempt & { key: string };

/** Newest first, and each only once. Empty if storage is blocked. */
export function unfinishedAttempts(): StoredAttempt[] {
  const current = readAll().filter((attempt) => !isExpired(attempt));
  return current.filter((attempt, i) => current.findIndex((other) => isSame(attempt, other)) === i);
}

/** Stores the attempt that one view shows. */
export class AttemptWriter {
  readonly #challenge: string;
  #key = newKey();
  #tab = '';
  /** The moves that the view opened with, until the user changes them. */
  #openedMoves: string;

  constructor(challenge: string, openedMoves: string) {
    this.#challenge = challenge;
    this.#openedMoves = openedMoves;
  }

  async prepare(): Promise<void> {
    // Where storage is blocked, `save` reports it.
    this.#tab = (await claimTabId().catch(() => null))?.own ?? '';
  }

  /** Returns whether the browser has stored the moves. */
  save(moves: string, count: number): boolean {
    const attempt: StoredAttempt = { challenge: this.#challenge, moves, count, at: Date.now(), tab: this.#tab };
    try {
      localStorage.setItem(this.#key, JSON.stringify(attempt));
    } catch {
      return false;
    }
    void this.#removeOriginal().then(removeOldest);
    return true;
  }

  /** A solved attempt is not offered. */
  finish(): void {
    remove(this.#key);
    void this.#removeOriginal();
  }

  /** Leaves the moves so far stored, and begins another attempt. */
  startOver(): void {
    this.#key = newKey();
    this.#openedMoves = '';
  }

  /** A continued attempt replaces its original, unless that belongs to another open tab. */
  async #removeOriginal(): Promise<void> {
    const opened = { challenge: this.#challenge, moves: this.#openedMoves };
    this.#openedMoves = '';
    if (opened.moves === '') return;
    for (const { key, tab } of readAll().filter((attempt) => attempt.key !== this.#key && isSame(attempt, opened)))
      if (tab === this.#tab || !(await isTabOpen(tab))) remove(key);
  }
}

const newKey = (): string => KEY_PREFIX + randomId();
const isExpired = ({ at }: StoredAttempt): boolean => Date.now() - at > MAX_AGE_MS;
const isSame = (a: StoredAttempt, b: Pick<StoredAttempt, 'challenge' | 'moves'>): boolean =>
  a.challenge === b.challenge && a.moves === b.moves;

/** Newest first. */
function readAll(): KeyedAttempt[] {
  try {
    const keys = Object.keys(localStorage).filter((key) => key.startsWith(KEY_PREFIX));
    return keys.flatMap((key) => read(key) ?? []).sort((a, b) => b.at - a.at);
  } catch {
    return [];
  }
}

/** `null` if the record is too damaged to be offered. The element reports damaged moves when it opens them. */
function read(key: string): KeyedAttempt | null {
  try {
    const { challenge, moves, count, at, tab } = JSON.parse(localStorage.getItem(key) ?? '');
    const isValid =
      [challenge, moves, tab].every((text) => typeof text === 'string') && [count, at].every(Number.isSafeInteger);
    return isValid && at >= 0 ? { key, challenge, moves, count, at, tab } : null;
  } catch {
    return null;
  }
}

function removeOldest(): void {
  for (const [i, attempt] of readAll().entries()) if (i >= MAX_ATTEMPTS || isExpired(attempt)) remove(attempt.key);
}

function remove(key: string): void {
  try {
    localStorage.removeItem(key);
  } catch {
    // Storage is blocked, so it has no such record.
  }
}
