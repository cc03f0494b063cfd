// Says how things stand, in the first caption of a post and in the last.

import { ROLE, STATUS } from '../engine/frame.js';
import type { FrameServer } from '../model/index.js';
import { compareLogs, isCandidate, isUp } from '../model/reach/connectivity.js';
import { stateAt } from '../model/step-events.js';
import { findObstacle } from '../narration/moves/cluster.js';
import { describeUnreached } from '../narration/moves/links.js';
import { describeMembership } from '../narration/moves/membership.js';
import type { Situation } from '../narration/moves/situation.js';
import { pictureKey } from '../state/story/story-pictures.js';
import type { Draft } from './draft.js';
import { requestSeries } from './request-series.js';
import { describeWaiting } from './requests.js';

type Sentences = (string | false | undefined)[];

/** Describes the cluster that the first move finds. */
export function tellOpening(draft: Draft): void {
  const describe = (): Sentences => {
    const now = draft.now();
    const { leader, members } = now.network;
    const leads = leader && draft.words.leadsCluster(now.name(leader), members.length, leader.term);
    return [...(leads ? [leads] : draft.describe(['obstacle', 'leader'])), ...describeProblems(draft, now, members)];
  };
  draft.seekFirstLike(0, draft.span.start, () => [describe(), pictureOf(draft)]);
  draft.add('state', ...describe());
}

/** Call it last. It has a caption of its own, unless the run ends at the step of another one. */
export function tellEnding(draft: Draft): void {
  const { span, words } = draft;
  const series = requestSeries(draft);
  const [last = span.start, previous = span.start] = draft.steps().reverse();
  if (last >= span.end) {
    // What the last caption has just brought about needs no second mention.
    const earlier = troubled(draft.at(previous)).map(({ id }) => id);
    const now = draft.at(span.end);
    const isStateTold = (['effect', 'election', 'state'] as const).some((topic) => draft.steps(topic).includes(last));
    const leadership = isStateTold ? [] : describeLeadership(draft, now, []);
    const problems = describeProblems(
      draft,
      now,
      now.network.members.filter(({ id }) => earlier.includes(id)),
    );
    const isWaitTold =
      draft.steps('request').includes(last) && !draft.milestones('answered').some(({ step }) => step === last);
    draft.add('state', ...leadership, ...problems, ...(isWaitTold ? [] : describeWaiting(draft, series)));
    return;
  }
  const lagged = serversThatLagged(draft);
  const describe = (): Sentences => {
    const now = draft.now();
    return [
      ...describeLeadership(draft, now, lagged),
      ...describeProblems(draft, now, now.network.members),
      ...describeMembership(now, { isBlocked: true }).map(({ text }) => text),
      ...describeWaiting(draft, series),
      draft.milestones('violation').length > 0 && words.wasUnsafe,
    ];
  };
  // A server that keeps losing pre-votes repeats the same picture, so the search starts at its last one.
  const roleChanges = (['becomeFollower', 'becomePreCandidate'] as const).map(
    (kind) => draft.events(kind).at(-1)?.step ?? 0,
  );
  draft.seekFirstLike(Math.max(last + 1, ...roleChanges), span.end, () => [describe(), pictureOf(draft)]);
  draft.add('state', ...describe());
}

/** A playing figure hides a caption when the picture changes. With Auto traffic it never settles. */
const pictureOf = ({ run, span }: Draft): string => (span.hasTraffic ? '' : pictureKey(run));

/** The servers whose logs differed from the others for longer than it takes to replicate an entry. */
function serversThatLagged(draft: Draft): number[] {
  const { run, span } = draft;
  const lacking = [...draft.steps('move'), ...draft.steps('log')].flatMap((step) => {
    const { servers } = stateAt(run, step).frame();
    const isStaged = draft.stagedAt(step)?.move.kind === 'replicate';
    const index = Math.max(...servers.map((one) => (isStaged ? one.lastIndex : one.commitIndex)));
    return servers.flatMap(({ id, lastIndex }) => (lastIndex < index ? id : []));
  });
  const truncated = draft
    .events('entriesTruncated')
    .flatMap(({ step, server }) => (step > span.start ? (server ?? []) : []));
  return [...lacking, ...truncated];
}

function describeLeadership(draft: Draft, now: Situation, lagged: readonly number[]): Sentences {
  const { words, span } = draft;
  const { leader, members } = now.network;
  if (!leader) return [findObstacle(now) && words.unavailable, ...draft.describe(['obstacle', 'leader'])];
  const isStill = span.moves.length > 0 && !draft.milestones('elected').some(({ step }) => step > span.start);
  const leads = { leader: now.name(leader), term: leader.term, isStill };
  const tally = now.network.reachOf(leader);
  // Equal last entries prove equal logs only while Raft's guarantees hold.
  const haveConverged =
    now.isSafe &&
    tally.have === tally.total &&
    members.some(({ id }) => lagged.includes(id)) &&
    members.every((one) => compareLogs(one, leader) === 0);
  return [
    haveConverged ? words.leadsEqualLogs(leads, tally) : words.leadsAndReaches(leads, tally),
    ...draft.describe(['rival']),
  ];
}

/** The members that are not running, or that a working leader cannot count on. */
function troubled({ network }: Situation): FrameServer[] {
  const { leader, members } = network;
  return members.filter((one) => !isUp(one) || (leader && !network.exchanges(leader.id, one.id)));
}

/** Says what is wrong with any of these servers. */
function describeProblems(draft: Draft, now: Situation, servers: readonly FrameServer[]): Sentences {
  const { words, span } = draft;
  const { leader } = now.network;
  const describe = (some: readonly FrameServer[], say: (names: string, count: number) => string): string | false =>
    some.length > 0 && say(now.names(some), some.length);
  const stopped = [
    describe(
      servers.filter(({ status }) => status === STATUS.crashed),
      words.down,
    ),
    describe(
      servers.filter(({ status }) => status === STATUS.paused),
      words.paused,
    ),
  ];
  if (!leader) return stopped;
  const running = servers.filter((one) => isUp(one) && one.role !== ROLE.leader);
  const reached = running.filter(({ id }) => now.network.exchanges(leader.id, id));
  const candidates = running.filter((one) => isCandidate(one) && one.term > leader.term);
  const isCutOff = (one: FrameServer): boolean => candidates.includes(one) && !now.network.carries(leader.id, one.id);
  const term = Math.max(...candidates.filter(isCutOff).map((one) => one.term));
  // A cut between two followers does no harm until one of them leads.
  const cuts = reached.flatMap((a) =>
    reached.flatMap((b) =>
      a.id < b.id && now.network.linkFault(a.id, b.id) === 'cut' ? `${now.name(a)} ↔ ${now.name(b)}` : [],
    ),
  );
  const behind = reached.filter(({ lastIndex }) => !span.hasTraffic && lastIndex < leader.commitIndex);
  return [
    ...stopped,
    ...describeUnreached(
      now,
      running.filter((one) => !isCutOff(one)),
    ),
    describe(candidates.filter(isCutOff), (names, count) =>
      words.cutOffCandidates(names, count, now.name(leader), term),
    ),
    describe(
      candidates.filter((one) => !isCutOff(one)),
      (names, count) => words.candidates(names, count),
    ),
    cuts.length > 0 && words.linksStillCut(cuts),
    describe(behind, words.lackEntries),
  ];
}
