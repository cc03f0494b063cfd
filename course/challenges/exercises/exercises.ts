// Exam exercises on given logs, from a seed. The analysis of docs/course/logs.md supplies every answer.
//
// Yes and No are equally likely. About half of the impossible logs break only the election restriction, and more than half of the
// unsafe entries are on a majority, as in Figure 8. An entry that can be lost only after several elections is never asked about.

import type { Candidacy, Impossibility, LogsAnalysis, Workshop } from '../../../www/src/workshop.js';
import { Random } from './random.js';
import { type Logs, randomLogs, startsWith, withOneTermChanged } from './random-logs.js';

export const MAX_SEED = 999_999_999;

/** In version 2, the two questions of an exercise need different reasoning. A version's sets never change. */
export const VERSIONS = [1, 2] as const;
export type Version = (typeof VERSIONS)[number];

export interface Exercise {
  kind: Kind;
  logs: Logs;
  /** Its verdict is never `undecided`, and it is `reachable` unless that is the question. */
  analysis: LogsAnalysis;
  questions: Question[];
}

export type Kind = Question['kind'];

export type Question = { answer: boolean } & (
  | { kind: 'reachable' }
  | { kind: 'election'; candidate: number }
  | ({ kind: 'safe' } & Entry)
);

export interface Entry {
  index: number;
  term: number;
  /** The servers that store it. */
  holders: number[];
  /** The servers that lack it and can win the next election. */
  threats: number[];
}

type Analyzer = Pick<Workshop, 'analyzeLogs'>;

/** How to find the logs of one exercise. Its answers are drawn first, so that guessing does not pay. */
interface Plan {
  logs(): Logs;
  verdict: 'reachable' | 'impossible';
  /** `null` if these logs do not have the planned answers. */
  questions(analysis: LogsAnalysis): Question[] | null;
}

const KINDS: Kind[] = ['election', 'safe', 'reachable', 'election', 'safe', 'reachable'];

/** The causes of impossible logs, each as often as it is asked. The first cannot be seen by comparing two logs. */
const CAUSES = Object.entries({ electionRestriction: 5, logMatching: 2, electionSafety: 2, monotoneLog: 1 }).flatMap(
  ([cause, weight]) => Array<Impossibility['property']>(weight).fill(cause as Impossibility['property']),
);

const PLANS: Record<Kind, (random: Random, version: Version) => Plan> = {
  reachable: planReachable,
  election: planElection,
  safe: planSafe,
};

/** `null` unless the text is a whole number from 0 to `MAX_SEED`. */
export const parseSeed = (text: string): number | null =>
  /^\d+$/.test(text) && Number(text) <= MAX_SEED ? Number(text) : null;

/** Six exercises with ten questions. */
export async function exerciseSet(seed: number, workshop: Analyzer, version: Version = 1): Promise<Exercise[]> {
  // The sets of one seed have nothing in common, so the answers of a printed one give nothing away.
  const random = new Random(seed + (version - 1) * (MAX_SEED + 1));
  const set: Exercise[] = [];
  for (const kind of KINDS) set.push(await find(kind, PLANS[kind](random, version), workshop));
  return set;
}

async function find(kind: Kind, plan: Plan, workshop: Analyzer): Promise<Exercise> {
  for (;;) {
    const logs = plan.logs();
    const text = JSON.stringify(logs);
    // Without a budget, the analysis does everything but the search for a history, which takes most of its time.
    const quick = await workshop.analyzeLogs(text, { budget: 0 });
    if ((quick.reachability.verdict === 'impossible') !== (plan.verdict === 'impossible')) continue;
    const questions = plan.questions(quick);
    if (!questions) continue;
    const analysis = await workshop.analyzeLogs(text);
    if (analysis.reachability.verdict === plan.verdict) return { kind, logs, analysis, questions };
  }
}

function planReachable(random: Random): Plan {
  const servers = random.pick([3, 5, 5]);
  const cause = random.chance(0.5) ? random.pick(CAUSES) : null;
  const needsChange = cause !== null && cause !== 'electionRestriction';
  return {
    logs: () => (needsChange ? withOneTermChanged(random, randomLogs(random, servers)) : randomLogs(random, servers)),
    verdict: cause ? 'impossible' : 'reachable',
    questions: ({ reachability: found }) =>
      found.verdict !== 'impossible' || found.contradiction.property === cause
        ? [{ kind: 'reachable', answer: cause === null }]
        : null,
  };
}

function planElection(random: Random, version: Version): Plan {
  const answers = [random.chance(0.5), random.chance(0.5)];
  return {
    logs: () => randomLogs(random, 5),
    verdict: 'reachable',
    questions({ logs, elections }) {
      const lengths = logs.map(({ terms }) => terms.length);
      const shortest = Math.min(...lengths);
      // Left out as too easy: a winner that gets every vote, and a loser whose log is the shortest and gets no other vote.
      const worthAsking = elections.filter(({ candidate, canWin, votes }) => {
        const granted = votes.filter((vote) => vote.granted).length;
        return canWin ? granted < logs.length : granted > 1 || lengths[candidate - 1] !== shortest;
      });
      const chosen = pickEach(
        random,
        answers.map((answer) => worthAsking.filter(({ canWin }) => canWin === answer)),
        (a, b) => version === 1 || reasonsOf(a) !== reasonsOf(b),
      );
      return (
        chosen
          ?.sort((a, b) => a.candidate - b.candidate)
          .map(({ candidate, canWin }) => ({ kind: 'election', candidate, answer: canWin })) ?? null
      );
    },
  };
}

function planSafe(random: Random, version: Version): Plan {
  const answers = [random.chance(0.5), random.chance(0.5)];
  // As in Figure 8: the first entry that is not safe is on a majority all the same.
  const trap = random.chance(0.7) ? answers.indexOf(false) : -1;
  return {
    logs: () => randomLogs(random, 5),
    verdict: 'reachable',
    questions(analysis) {
      const { logs, majority, safePrefix } = analysis;
      const isSafe = ({ index, term }: Entry) => safePrefix[index - 1] === term;
      const entries = entriesOf(analysis).filter(({ holders }) => holders.length > 1 && holders.length < logs.length);
      // An entry is asked about as unsafe only if a server can win without it at once, which the explanation can show.
      const pools = answers.map((answer, i) =>
        entries.filter((entry) =>
          answer ? isSafe(entry) : entry.threats.length > 0 && (i !== trap || entry.holders.length >= majority),
        ),
      );
      const differ = (a: Entry, b: Entry) =>
        version === 1 || (String(a.holders) !== String(b.holders) && caseOf(a, analysis) !== caseOf(b, analysis));
      return (
        pickEach(random, pools, differ)
          ?.sort((a, b) => a.index - b.index || a.term - b.term)
          .map((entry) => ({ kind: 'safe', ...entry, answer: isSafe(entry) })) ?? null
      );
    },
  };
}

/** The comparisons of logs that a candidate's election takes. Servers with equal logs have the same. */
const reasonsOf = ({ votes }: Candidacy): string => String([...new Set(votes.map(({ reason }) => reason))].sort());

/** The argument that decides about an entry. */
function caseOf({ index, term, holders, threats }: Entry, { logs, majority }: LogsAnalysis): string {
  if (threats.length > 0) return holders.length >= majority ? 'lost from a majority' : 'lost from a minority';
  const hasRival = logs.some(({ terms }) => terms[index - 1] !== term && (terms.at(-1) ?? 0) > term);
  return hasRival ? 'protected by a later entry' : 'safe by itself';
}

/** Each entry of the logs, once. */
function entriesOf({ logs, elections }: LogsAnalysis): Entry[] {
  const entries = new Map<string, Entry>();
  for (const { terms } of logs)
    for (const [i, term] of terms.entries()) {
      const holders = logs.filter((log) => startsWith(log.terms, terms.slice(0, i + 1))).map(({ server }) => server);
      const winners = elections.filter(({ canWin }) => canWin).map(({ candidate }) => candidate);
      const threats = winners.filter((server) => !holders.includes(server));
      entries.set(`${i} ${term}`, { index: i + 1, term, holders, threats });
    }
  return [...entries.values()];
}

/** An item from each pool that differs from the earlier ones, or `null` if a pool has none. */
function pickEach<T>(random: Random, pools: T[][], differ: (a: T, b: T) => boolean): T[] | null {
  const chosen: T[] = [];
  for (const pool of pools) {
    const left = pool.filter((item) => chosen.every((other) => other !== item && differ(other, item)));
    if (left.length === 0) return null;
    chosen.push(random.pick(left));
  }
  return chosen;
}
