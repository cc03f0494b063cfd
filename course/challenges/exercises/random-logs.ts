// Logs that look like those of an exam. Nothing here knows whether Raft can produce them: the analysis decides that.

import type { Random } from './random.js';

/** The term of each entry, for each server. */
export type Logs = number[][];

const MAX_ENTRIES = 7;

/** Short logs, none of them empty, of which at least three differ and two conflict. */
export function randomLogs(random: Random, servers: number): Logs {
  for (;;) {
    const logs = afterArbitraryLeaders(random, servers);
    const fits = logs.every(({ length }) => length >= 1 && length <= MAX_ENTRIES);
    const conflict = logs.some((a) => logs.some((b) => !startsWith(a, b) && !startsWith(b, a)));
    if (fits && conflict && new Set(logs.map(String)).size >= 3) return logs;
  }
}

/** The same logs, but one entry has another of their terms. */
export function withOneTermChanged(random: Random, logs: Logs): Logs {
  const changed = logs.map((log) => [...log]);
  const log = random.pick(changed);
  log[random.between(0, log.length - 1)] = random.pick([...new Set(logs.flat())]);
  return changed;
}

export const startsWith = (log: readonly number[], prefix: readonly number[]): boolean =>
  prefix.every((term, i) => log[i] === term);

/** Each leader appends entries and copies a part of its log to some servers. Nobody elects it, so many results are impossible. */
function afterArbitraryLeaders(random: Random, servers: number): Logs {
  const logs: Logs = Array.from({ length: servers }, () => []);
  let term = 0;
  for (let leaders = random.between(3, 5); leaders > 0; leaders--) {
    const isFirst = term === 0;
    term += !isFirst && random.chance(0.2) ? 2 : 1;
    const leader = random.pick(logs);
    leader.push(...Array<number>(random.pick([1, 1, 1, 2, 2, 3])).fill(term));
    for (const follower of logs) {
      const copied = leader.slice(0, Math.max(1, leader.length - random.pick([0, 0, 0, 1, 1, 2])));
      if (random.chance(isFirst ? 0.95 : 0.35) && !startsWith(follower, copied))
        follower.splice(0, follower.length, ...copied);
    }
  }
  return logs;
}
