// Extends the sentences about a button's current command to the whole press.

import type { FrameServer } from '../model/index.js';
import { Changes, stateBefore, type UserMove } from './changes.js';
import { describeCompaction, describeState, describeStepDown } from './cluster-news.js';
import { describeUnreached } from './link-news.js';
import {
  describeAnswer,
  describeOutlook,
  isFailedOrStale,
  isStaleRead,
  leadersBefore,
  requestsOf,
} from './request-news.js';
import type { Narration, Situation } from './situation.js';

/** More election events than the longest wait can have. */
const MAX_EVENTS = 100_000;

export function withWholePress(now: Situation, current: Narration): Narration {
  const { moves, actions, network, words } = now;
  const hasWaited = moves.some(({ wait }) => wait);
  const requests = describeEarlierRequests(now);
  const isCompacting = !now.move.refused && now.move.actions[0]?.type === 'snapshot';
  const affectsCluster = actions.some((one) => one.type !== 'snapshot' && !('client' in one));
  const state = isCompacting && (affectsCluster || hasWaited) ? describeState(now, '') : undefined;
  const result = now.join(state?.result, current.result);
  const unsaid = (...sentences: (string | false | undefined)[]) =>
    sentences.filter((one) => one && !result.includes(one));
  const before = unsaid(
    ...requests.sentences,
    moves.slice(0, -1).some((move) => move.actions[0]?.type === 'snapshot') && describeCompaction(now),
    hasWaited && describeElections(now),
    hasWaited && describeStepDown(now),
  );
  const elected = moves.length > 1 && network.leader && now.isNew(network.leader) && now.name(network.leader);
  const after = unsaid(
    elected && !result.includes(elected) && words.newLeader(elected),
    now.concernsLinks && describeUnreached(now),
  );
  // The answer to a request is followed by its explanation.
  const isRequest = now.move.actions.some((one) => 'client' in one);
  return {
    move: current.move,
    result: isRequest ? now.join(result, ...before, ...after) : now.join(...before, result, ...after),
    isProblem: current.isProblem || requests.isProblem || Boolean(state?.isProblem) || keepsChanging(now),
  };
}

/** Describes the requests that a press made before its current move. Writes with the same result share a sentence. */
function describeEarlierRequests(now: Situation): { sentences: (string | undefined)[]; isProblem: boolean } {
  const { run, words, moves } = now;
  const requests = moves.slice(0, -1).flatMap((move, i) =>
    requestsOf(now, move).map((request) => {
      const { operation, answer } = request;
      // The entry was not in any log before the press, so compare with the logs just after the request.
      const dropped = new Changes(run, stateBefore(run, moves[i + 1] as UserMove)).dropped(now.network.leader);
      const isDropped = answer !== 'refused' && dropped.some(({ id }) => id === operation.id);
      const reason = answer === 'refused' ? explainEarlierRefusal(now, move, request.server) : undefined;
      const outlook = answer === 'unanswered' && operation.kind !== 'get' ? describeOutlook(now, operation) : undefined;
      return { ...request, isDropped, detail: reason ?? outlook };
    }),
  );
  const sentences = requests.flatMap((request) => {
    const { operation, answer, server, isDropped, detail } = request;
    if (operation.kind === 'get')
      return now.join(
        describeAnswer(now, request),
        detail,
        server && isStaleRead(now, operation) && words.staleAnswer(now.name(server)),
      );
    const alike = requests
      .filter((one) => one.operation.kind !== 'get' && one.answer === answer && one.isDropped === isDropped)
      .filter((one) => isDropped || one.detail === detail)
      .map((one) => one.operation);
    const entries = now.entries(alike);
    if (isDropped) return (answer === 'confirmed' ? words.lost : words.overwritten)(entries, alike.length);
    return detail === words.tookEffect(entries) ? detail : [words.write(entries, answer), detail];
  });
  return { sentences, isProblem: requests.some(({ operation }) => isFailedOrStale(now, operation)) };
}

function explainEarlierRefusal(now: Situation, move: UserMove, asked: FrameServer | undefined): string | undefined {
  const leaders = leadersBefore(now, move);
  if (leaders.length === 0) return now.words.hadNoLeader;
  return asked && !leaders.some(({ id }) => id === asked.id) ? now.words.didNotLead(now.name(asked)) : undefined;
}

/** The events of one kind during these moves of the press. */
function eventsDuring(
  { run, moves }: Situation,
  meant: readonly UserMove[],
  kind: 'becomePreCandidate' | 'becomeCandidate' | 'becomeLeader',
) {
  return meant.flatMap((move) => {
    const next = moves[moves.indexOf(move) + 1];
    const until = next ? stateBefore(run, next).events : run.frame().header.events;
    return run.lastEvents({ since: stateBefore(run, move).events, until, kinds: [kind], limit: MAX_EVENTS });
  });
}

/** Whether the current wait has had several leaders, and the latest one cannot expect to stay either. */
function keepsChanging(now: Situation): boolean {
  const { network, move } = now;
  if (!move.wait || eventsDuring(now, [move], 'becomeLeader').length < 2) return false;
  return !network.leader || network.indirectVoters(network.leader).length > 0;
}

function describeElections(now: Situation): string | undefined {
  const { words, moves, move } = now;
  if (move.wait === 'leader' && now.isUnsettled && !now.network.leader) return words.waitedInVain;
  const waits = moves.filter(({ wait }) => wait);
  const campaigns = eventsDuring(now, waits, 'becomeCandidate');
  const started = new Set(campaigns.flatMap(({ kind, data }) => (kind === 'becomeCandidate' ? data.term : [])));
  const winners = eventsDuring(now, waits, 'becomeLeader');
  const won = winners.filter(({ kind, data }) => kind === 'becomeLeader' && started.has(data.term)).length;
  if (keepsChanging(now)) return words.keepsChanging(started.size);
  // The sentence about the new leader covers a single election.
  if (started.size <= 1 && winners.length > 0) return undefined;
  if (started.size > 0) return words.elections(started.size, won);
  const asking = new Set(eventsDuring(now, waits, 'becomePreCandidate').flatMap(({ server }) => server ?? []));
  if (asking.size > 0) return words.onlyPreVotes(now.names([...asking].sort((a, b) => a - b)), asking.size);
  return move.wait && now.network.leader && !now.isNew(now.network.leader) ? words.noElection : undefined;
}
