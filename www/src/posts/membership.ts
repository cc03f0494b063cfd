// Tells a change of membership by its stages: the learners, the joint configuration and the result.

import {
  type Configuration,
  configurationBefore,
  isJoint,
  isMember,
  parseConfiguration,
  type StoredConfiguration,
} from '../model/configurations.js';
import { entryIn } from '../model/entry-history.js';
import { isRuleOn } from '../model/majority.js';
import { logHas } from '../model/milestones/index.js';
import { stateAt } from '../model/step-events.js';
import type { Situation } from '../narration/moves/situation.js';
import { type Draft, type EventOf, groupAdjacent, lastOf, only } from './draft.js';
import { type PostMove, withRefusal } from './recorded-moves.js';

/** A request that the leader has accepted. */
interface Change {
  move: PostMove;
  before: Configuration;
  entry: StoredConfiguration;
}

export function tellMembership(draft: Draft): void {
  const changes: Change[] = [];
  for (const move of draft.span.moves.filter(({ actions }) => actions[0]?.type === 'changeMembership')) {
    const event = draft.events('configurationChanged').find(({ step }) => step === move.step + 1);
    const entry = event && entryOf(draft, event);
    if (!entry) tellRequest(draft, move);
    else
      changes.push({
        move,
        entry,
        before: configurationBefore(stateAt(draft.run, event.step), event.server ?? 0, entry.index),
      });
  }
  const joinsNext = (group: Change[], next: Change): boolean => {
    const step = (group.at(-1)?.move.step ?? 0) + 1;
    const isNext = draft.beforeNextMove(step) === next.move.step;
    const isQuiet = !draft.steps().some((one) => step <= one && one <= next.move.step);
    return isNext && isQuiet && [...group, next].every((one) => newLearners(one).length > 0);
  };
  for (const group of groupAdjacent(changes, joinsNext)) {
    const learners = lastOf(group).entry.learners.filter((id) => group.some((one) => newLearners(one).includes(id)));
    if (learners.length === 0) tellChange(draft, group[0]);
    else {
      const now = draft.at(lastOf(group).move.step + 1);
      draft.add('move', draft.words.joinAsLearners(now.names(learners), learners.length));
    }
  }
}

const newLearners = ({ before, entry }: Change): number[] =>
  isJoint(entry) ? [] : entry.learners.filter((id) => !isMember(before, id));

function entryOf(
  { run }: Draft,
  { step, server, data }: EventOf<'configurationChanged'>,
): StoredConfiguration | undefined {
  const entry = entryIn(stateAt(run, step), server ?? 0, data.index);
  return entry?.kind === 'configuration' ? parseConfiguration(entry) : undefined;
}

function tellRequest(draft: Draft, move: PostMove): void {
  draft.at(move.step + 1);
  const narration = draft.narrate(withRefusal(draft.run, move));
  draft.add('move', narration?.move, ...only(narration?.sentences, ['answer']));
}

/** A request adds nothing to its result, unless that comes after the next move, or never. */
function tellChange(draft: Draft, change: Change): void {
  const { move, entry } = change;
  const step = move.step + 1;
  const committedAt = commitStepOf(draft, change);
  if (isJoint(entry)) {
    const now = draft.at(step);
    draft.add('move', draft.words.jointBegins(now.names(entry.votersOutgoing), now.names(entry.voters)));
  } else if (
    committedAt === undefined ||
    committedAt > draft.beforeNextMove(step) ||
    hasNewLeader(draft, step, committedAt)
  )
    tellRequest(draft, move);
  if (committedAt !== undefined) draft.add('membership', ...describeResult(draft, draft.at(committedAt), change));
}

const hasNewLeader = (draft: Draft, from: number, to: number): boolean =>
  draft.milestones('elected').some(({ step }) => from < step && step <= to);

/** The step at which the change is committed. For a joint change, that is the entry that ends it. */
function commitStepOf(draft: Draft, { move, entry }: Change): number | undefined {
  const ends = draft
    .events('configurationChanged')
    .filter(({ step, data }) => isJoint(entry) && step > move.step && data.index > entry.index && !data.joint);
  const [end] = ends;
  const last = isJoint(entry) ? end && entryOf(draft, end) : entry;
  if (!last || `${last.voters}` !== `${entry.voters}`) return undefined;
  const commit = draft.events('commitAdvanced').find(({ step, data }) => step > move.step && data.to >= last.index);
  return commit && logHas(stateAt(draft.run, commit.step), commit.server ?? 0, last) !== false
    ? commit.step
    : undefined;
}

function describeResult(draft: Draft, now: Situation, { before, entry }: Change): (string | false)[] {
  const { words } = draft;
  const after = { ...entry, votersOutgoing: [] };
  const named = (ids: readonly number[]) => (ids.length > 0 ? { names: now.names(ids), count: ids.length } : undefined);
  const added = after.voters.filter((id) => !before.voters.includes(id));
  const removed = [...before.voters, ...before.learners].filter((id) => !isMember(after, id));
  const demoted = before.voters.filter((id) => after.learners.includes(id));
  const hasCaughtUp =
    !isJoint(entry) && added.every((id) => before.learners.includes(id)) && isRuleOn(draft.run, 'catchUpBeforeVote');
  const tally = now.network.tally([], after);
  return [
    words.changed({
      added: named(added),
      removed: named(removed),
      demoted: named(demoted),
      hasCaughtUp,
      wasJoint: isJoint(entry),
    }),
    before.voters.length !== after.voters.length && words.quorumNow(tally),
  ];
}
