// The step that a text's caption is about: the outcome of what it points out, or else of the last line before it.

import type { RuleId } from '../../analysis/algorithm/rules.js';
import type { Applied } from '../../analysis/algorithm/types.js';
import type { Cluster } from '../../engine.js';
import type { Cause } from '../../scenario/presentation/display.js';
import { type Highlight, notedIn, type Target, targetsOf } from '../../scenario/presentation/highlight.js';
import {
  best,
  CAMPAIGN,
  COMMIT,
  type Effect,
  effectsIn,
  type Outcomes,
  RANKING,
  REFUSED_VOTE,
  REPAIR,
  STEP_DOWN,
} from './effects.js';

/** How many steps before a caption are searched. */
const MAX_STEPS = 1000;

const ELECTION: Outcomes = [['winElection'], REFUSED_VOTE, ['countVote'], CAMPAIGN];
const MEMBERSHIP: Outcomes = [['leaveCluster'], ['configuration', 'refuseRequest']];
const RECOVERY: Outcomes = [REPAIR, ['winElection'], ['advanceCommit'], ['appendNew'], ['consistencyCheck'], STEP_DOWN];

/** By the topic of a `Cause`. No rule of Raft carries out the other lines, such as a crash or a partition. */
const OUTCOMES: Record<string, Outcomes> = {
  elect: ELECTION,
  timeout: ELECTION,
  splitVote: ELECTION,
  transfer: [['winElection'], CAMPAIGN, ['transfer']],
  waitForLeader: [['winElection']],
  waitForTerm: [['startElection'], ['higherTerm']],
  waitForRestore: [['restore', 'installSnapshot']],
  leader: [['winElection']],
  candidate: [['startElection']],
  preCandidate: [['preVote']],
  follower: [STEP_DOWN],
  vote: [['grantVote']],
  write: [['advanceCommit', 'commitMajority', 'appendCommand', 'refuseRequest']],
  read: [['readIndex', 'readOwnTerm', 'refuseRequest']],
  replication: [['appendNew', 'installSnapshot']],
  commit: [['advanceCommit'], ['followCommit']],
  apply: [['apply']],
  snapshot: [['compact', 'refuseRequest']],
  addLearner: [['installSnapshot'], ['appendNew'], ['configuration']],
  add: MEMBERSHIP,
  addVoter: MEMBERSHIP,
  promote: MEMBERSHIP,
  demote: MEMBERSHIP,
  remove: MEMBERSHIP,
  change: MEMBERSHIP,
  try: [['refuseRequest']],
  restart: RECOVERY,
  resume: RECOVERY,
  heal: RECOVERY,
  healLink: RECOVERY,
  healServer: RECOVERY,
  wait: RANKING,
  do: RANKING,
  '>RequestVote': [['startElection']],
  '>PreVote': [['preVote']],
  '>AppendEntries': [['sendEntries'], ['heartbeat']],
  '>heartbeat': [['heartbeat']],
  '>InstallSnapshot': [['sendSnapshot']],
  '>TimeoutNow': [['transfer']],
};

/** The topics of lines that wait for a state, which may have been reached before the line began. */
const STATES: ReadonlySet<string> = new Set(['waitForRestore', 'leader', 'vote', 'replication', 'commit', 'apply']);

/** The leader applies these for the server that a line names. */
const FOR_ANOTHER_SERVER: ReadonlySet<RuleId> = new Set(['configuration', 'leaveCluster', 'refuseRequest', 'transfer']);

const OF_ENTRIES: Outcomes = [
  [...REPAIR, 'compact'],
  COMMIT,
  ['configuration', 'appendCommand', 'noOp'],
  ['appendNew'],
];
const OF_DETAILS: Record<string, Outcomes> = {
  votes: [['winElection'], ['grantVote', 'countVote', ...REFUSED_VOTE]],
  vote: [REFUSED_VOTE, ['grantVote']],
  commit: [COMMIT],
  snapshot: [['installSnapshot', 'compact']],
  destroyed: [['truncate']],
};

/** What the lines before `step` have led to. `undefined`: no rule of Raft had a part in it. */
export function effectOf(
  cluster: Cluster,
  causes: readonly Cause[],
  step: number,
  highlight: Highlight,
): Effect | undefined {
  const lines = linesBefore(cluster, causes, step).map(([start, topic, ...servers]) => ({
    first: firstStepOf(cluster, start, step),
    topic,
    servers,
  }));
  const effects = effectsIn(cluster, Math.max(lines[0]?.first ?? step + 1, step - MAX_STEPS + 1), step);
  const targets = [...highlight, ...notedIn(highlight)];
  for (const target of targets) {
    const found = ofTarget(effects, target);
    if (found) return found;
  }
  const pointedOut = targetsOf(targets, 'server').map(({ id }) => id);
  const named = causes.flatMap(([, , ...servers]) => servers);
  for (const { first, topic, servers } of lines.toReversed()) {
    const since = effects.filter(({ explanation }) => explanation.step >= first || STATES.has(topic));
    const there = since.filter(({ explanation }) => pointedOut.includes(explanation.server ?? 0));
    const found = ofTopic(there, topic, servers) ?? best(there, RANKING) ?? ofTopic(since, topic, servers);
    if (!found) continue;
    if (servers.length > 0 || there.includes(found)) return found;
    // Several servers may do the same, as after `heal`. The text is about those that it names.
    const alike = ({ explanation, applied }: Effect) =>
      applied.rule === found.applied.rule && named.includes(explanation.server ?? 0);
    return (Object.hasOwn(OUTCOMES, topic) && best(since.filter(alike), [[found.applied.rule]])) || found;
  }
  return undefined;
}

/** The lines that have begun since the previous caption. Captions in a row share theirs. */
function linesBefore(cluster: Cluster, causes: readonly Cause[], step: number): Cause[] {
  const { script = [] } = cluster.experiment;
  const done = cluster.at(step).linesCarriedOut();
  const isAtCaption = Boolean(script[done - 1]?.caption);
  const begun = causes.filter(([start]) => (isAtCaption ? start < done : start <= done));
  const [last = 0] = begun.at(-1) ?? [];
  const caption = script.slice(0, last).findLastIndex((line) => line.caption);
  return begun.filter(([start]) => start > caption);
}

/** The first step, up to `last`, that can belong to a line of the script. */
function firstStepOf(cluster: Cluster, line: number, last: number): number {
  let [low, high] = [1, last];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (cluster.at(middle).linesCarriedOut() >= line) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Without `servers`, a line is about any server. */
function ofTopic(effects: Effect[], topic: string, servers: number[]): Effect | undefined {
  const own = effects.filter((effect) => servers.length === 0 || servers.some((id) => concerns(effect, id)));
  if (Object.hasOwn(OUTCOMES, topic)) return best(own, OUTCOMES[topic] ?? []);
  const [, direction, name = ''] = /^([<>])(.+)$/.exec(topic) ?? [];
  if (!direction) return undefined;
  // A reply is sent by the step in which its request arrives.
  const kind = (direction === '>' ? name.replace(/Reply$/, '') : name).replace('heartbeat', 'AppendEntries');
  return own.findLast(({ explanation: { input, decided }, applied }) => {
    const isOfKind = input.type === 'message' && [input.kind, 'reply', 'any'].includes(kind);
    return applied === decided && (isOfKind || topic === '>any');
  });
}

function concerns({ explanation: { server, input }, applied: { rule } }: Effect, id: number): boolean {
  const isRefused = REFUSED_VOTE.includes(rule) && input.type === 'message' && input.from === id;
  return server === id || isRefused || FOR_ANOTHER_SERVER.has(rule);
}

function ofTarget(effects: Effect[], target: Target): Effect | undefined {
  const at = (id: number | null) => effects.filter(({ explanation }) => id === null || explanation.server === id);
  switch (target.kind) {
    case 'entries': {
      const isAboutThem = ({ applied }: Effect) => {
        const [first, last] = indexesOf(applied);
        return first <= target.last && target.first <= last;
      };
      return best(at(target.server).filter(isAboutThem), OF_ENTRIES);
    }
    case 'messages':
      return ofTopic(at(target.from), `>${target.name}`, []);
    case 'detail':
      return best(effects, OF_DETAILS[target.name] ?? []);
    case 'drawing':
      return best(at(target.to ?? target.server), OF_DETAILS[target.name] ?? []);
    default:
      return undefined;
  }
}

/** The first and the last entry that a rule was applied to. Both are 0 if it is not about entries. */
function indexesOf({ rule, values }: Applied): [number, number] {
  if (values === null) return [0, 0];
  if (rule === 'truncate') return [values.first, values.last];
  if (rule === 'advanceCommit') return [values.from + 1, values.to];
  if (rule === 'appendNew') return [values.matchIndex - values.appended + 1, values.matchIndex];
  if (rule === 'installSnapshot') return [1, values.lastIncludedIndex];
  if (rule === 'compact') return [1, values.index];
  return 'index' in values ? [values.index, values.index] : [0, 0];
}
