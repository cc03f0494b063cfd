import type { Run } from '../../engine/run.js';
import { recentOperations } from './requests.js';

export interface Write {
  key: string;
  value: string;
}

/** What Write and Write here send: the most recently used key, and a number above every recent value, so that each write differs. */
export function nextWrite(run: Run): Write {
  const operations = recentOperations(run);
  const numbers = operations.map(({ value }) => Number(value)).filter(Number.isSafeInteger);
  const key = operations.findLast(({ kind }) => kind !== 'sync')?.key ?? 'x';
  return { key, value: String(Math.max(0, ...numbers) + 1) };
}
