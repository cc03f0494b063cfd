// Finds the duplicates that a server applies in one step.

import { type AppliedFate, commandFates } from '../../analysis/clients/command-fates.js';
import { isWrite } from '../../analysis/clients/stale-reads.js';
import type { RunState } from '../../engine/run.js';
import { ALL } from './client-trace.js';

export interface AppliedDuplicate {
  index: number;
  fate: AppliedFate;
  /** Its key, and the value after it. Missing if the server has applied later entries in the same step. */
  result?: { key: string; value: string | null } | undefined;
}

/** The duplicates after the index `since`, up to the server's `lastApplied`. */
export function appliedDuplicates(state: RunState, server: number, since: number): AppliedDuplicate[] {
  return commandFates(state, server).flatMap(({ index, fate, client, serial }) => {
    if (index <= since || (fate !== 'skipped' && fate !== 'repeated')) return [];
    const { lastApplied, state: values, stateTruncated } = state.inspect(server);
    // A client numbers its writes from 1.
    const key = state.history({ limit: ALL }).filter((one) => one.client === client && isWrite(one))[serial - 1]?.key;
    const value = Object.entries(values).find(([name]) => name === key)?.[1] ?? null;
    const isKnown = key !== undefined && index === lastApplied && (value !== null || !stateTruncated);
    return { index, fate, result: isKnown ? { key, value } : undefined };
  });
}
