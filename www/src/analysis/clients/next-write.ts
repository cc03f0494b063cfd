import type { Run } from '../../engine/run.js';
import { recentOperations } from './requests.js';

export interface Write {
  key: string;
  value: string;
}

/** The fields of the request form that the user has typed into, as typed. */
export type TypedWrite = { [Field in keyof Write]?: string | undefined };

/**
 * What Write and Write here send. Read and Read here use its key. Unless the user has typed others, that is the most recently
 * used key, and a number above every recent value, so that each write differs.
 */
export function nextWrite(run: Run, typed: TypedWrite = {}): Write {
  const operations = recentOperations(run);
  const numbers = operations.map(({ value }) => Number(value)).filter(Number.isSafeInteger);
  const key = operations.findLast(({ kind }) => kind !== 'sync')?.key ?? 'x';
  return { key: typed.key?.trim() || key, value: typed.value?.trim() ?? String(Math.max(0, ...numbers) + 1) };
}
