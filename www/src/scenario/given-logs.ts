// Given logs come from a history that the author did not write. A figure that starts after it shows nothing of it.

import { isSpare } from '../analysis/index.js';
import type { Run } from '../engine/run.js';
import { displayOf } from './presentation/display.js';

/** The end of the invented history. */
export interface GivenLogs {
  step: number;
  timeMs: number;
  /** The number of events so far. */
  events: number;
  /** The highest term of an entry. Every later leader has a higher one. */
  term: number;
  /** The highest commitIndex of a server. */
  commitIndex: number;
  /** The terms of the entries, from index 1, that every future leader has. */
  safePrefix: number[];
}

/** Undefined unless the run has given logs. Moves the run. */
export function findGivenLogs(run: Run): GivenLogs | undefined {
  const { historyLines } = displayOf(run);
  if (!historyLines) return undefined;
  const { headStep } = run.frame().header;
  run.seek(0);
  for (let steps = 0; run.linesCarriedOut() < historyLines; steps++)
    if (steps >= headStep || !run.step()) return undefined;
  const { header, servers } = run.frame();
  const { step, timeMs, events } = header;
  const highest = (key: 'lastTerm' | 'commitIndex') => Math.max(...servers.map((server) => server[key]));
  const logs = servers
    .filter((server) => !isSpare(server))
    .map(({ id }) => run.log(id).entries.map(({ term }) => term));
  const safePrefix = safePrefixOf(logs);
  return { step, timeMs, events, term: highest('lastTerm'), commitIndex: highest('commitIndex'), safePrefix };
}

/**
 * The `safePrefix` of the analysis of logs, for a recorded run, which has no engine to ask. A prefix is safe if the servers that
 * lack it are not a majority, and none of them is more up-to-date than the prefix.
 */
export function safePrefixOf(logs: number[][]): number[] {
  const isSafe = (prefix: number[]) => {
    const lacking = logs.filter((log) => prefix.some((term, i) => log[i] !== term));
    const isBehind = (log: number[]) => ((log.at(-1) ?? 0) - (prefix.at(-1) ?? 0) || log.length - prefix.length) < 0;
    return lacking.length <= logs.length / 2 && lacking.every(isBehind);
  };
  const prefixes = logs.flatMap((log) => log.map((_, i) => log.slice(0, i + 1)));
  return prefixes.sort((a, b) => b.length - a.length).find(isSafe) ?? [];
}

/** Such an entry shows only its term. */
export const isGivenEntry = (given: GivenLogs | undefined, { term }: { term: number }): boolean =>
  given !== undefined && term <= given.term;

/** Such a commitIndex is not drawn, and marks no entry as committed. */
export const isInventedCommit = (given: GivenLogs | undefined, commitIndex: number): boolean =>
  given !== undefined && commitIndex <= given.commitIndex;
