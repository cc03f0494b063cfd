import type { Impossibility, LogsErrorDetails, SkippedText, UndecidedReason } from '../../workshop.js';

/** Strings of the analysis of given logs. Servers are passed by name. */
export const givenLogs = {
  hint: 'One server per line, with the term of each entry, or a pasted table, list or JSON. Up to 7 servers and 16 entries each.',
  field: 'Logs',
  analyze: 'Analyze',
  analyzing: 'Analyzing …',
  asRead: (servers: number): string => `Read ${servers} ${servers === 1 ? 'server' : 'servers'}:`,
  skipped: ({ line, kind, text }: SkippedText): string => `Skipped the ${kind} on line ${line}: ${text}`,
  whoCanWin: (majority: number): string => `Who can win the next election? It takes ${majority} votes.`,
  wins: (name: string, votes: number): string => `${name} can win, with ${votes} ${votes === 1 ? 'vote' : 'votes'}`,
  loses: (name: string, votes: number): string => `${name} cannot win: ${votes} ${votes === 1 ? 'vote' : 'votes'}`,
  vote: (voter: string, granted: boolean, reason: string): string =>
    `${voter} ${granted ? 'grants its vote' : 'refuses'}: ${reason}`,
  overwrites: (name: string, from: number, terms: readonly number[]): string =>
    `It would overwrite the log of ${name} from index ${from} (terms ${terms.join(' ')}).`,
  survives: (entries: number): string =>
    entries === 0
      ? 'No entry is certain to survive.'
      : `Every future leader has the entries up to index ${entries}, so they survive.`,
  reachable: 'Raft can produce these logs.',
  withoutNoOp: 'The history needs leaders that append no no-op, as in Figure 2 of the paper.',
  open: 'Open the history',
  impossible(found: Impossibility, name: (server: number) => string): string {
    switch (found.property) {
      case 'monotoneLog':
        return `Impossible: terms never decrease within a log, but they do on ${name(found.server)} at index ${found.index}.`;
      case 'logMatching':
        return `Impossible by Log Matching: ${found.servers.map(name).join(' and ')} both have term ${found.term} at index ${found.index}, but differ at index ${found.differsAt}.`;
      case 'electionSafety':
        return `Impossible by Election Safety: term ${found.term} starts at index ${found.firstIndexes.join(' and at index ')} on ${found.servers.map(name).join(' and ')}, which takes two leaders in one term.`;
      case 'electionRestriction':
        return `Impossible by the election restriction: the leader of term ${found.term} had the log [${found.candidateLog.join(' ')}], and too many servers had a more up-to-date one to elect it.`;
    }
  },
  undecided: (reason: UndecidedReason, budget: number): string =>
    reason === 'budgetExhausted'
      ? `Undecided: no history was found within ${budget} states, and no contradiction either.`
      : 'Undecided: the search found neither a history nor a contradiction.',
  /** `message` is the engine's own, which is in English. */
  unreadable: (_: LogsErrorDetails, message: string): string => message,
};
