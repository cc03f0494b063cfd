// Extends the sentences about a button's current command to the whole press.

import { isWrite } from '../../analysis/milestones/index.js';
import { isCandidate, isUp } from '../../analysis/reach/connectivity.js';
import type { Run } from '../../engine/run.js';
import type { UserMove } from '../../moves/user-move.js';
import { z } from '../phrases/chinese.js';
import { asSubject } from '../phrases/counts.js';
import { describeState } from './cluster.js';
import { describeStepDown } from './elections.js';
import { describeUnreached } from './links.js';
import { type Narration, narrate } from './narrate.js';
import {
  describeAnswer,
  describeRefusal,
  describeRisk,
  describeSessionWait,
  isFailedOrStale,
  requestsOf,
} from './requests.js';
import { type Sentence, say } from './sentences.js';
import type { Controls, Names, News, Request, Situation } from './situation.js';
import { describeCompaction } from './snapshots.js';
import {
  describeDuplicate,
  describeOutlook,
  describeUnconfirmedWrites,
  hasTakenEffect,
  isOverwritten,
} from './writes.js';

const en = {
  cutShort: (label: string) => `The earlier press of “${label}” was cut short.`,
  waitedInVain: 'The wait for a leader timed out.',
  factNeverTrue: 'What this button waits for did not happen, so it stopped there.',
  keptPromise: 'The server does not time out, because the leader’s lease relies on it.',
  noElection: 'No election has started.',
  onlyPreVotes: (servers: string, count: number) =>
    `${asSubject(servers, count)} asked for pre-votes, but started no election.`,
  elections: (count: number, won: number) => `There were ${count} elections, and ${won || 'none'} had a winner.`,
  startedElection: (servers: string, count: number) => `${asSubject(servers, count)} started an election.`,
  keepsChanging: (count: number) =>
    `Leadership keeps changing: ${count} ${count === 1 ? 'election' : 'elections'} since this press.`,
  restartedLeader: (server: string) => `${server} crashed, and restarted as a follower.`,
};

const zh: typeof en = {
  cutShort: (label) => `之前的“${label}”还没执行完就被打断了。`,
  waitedInVain: '等待 Leader 超时。',
  factNeverTrue: '按钮等待的条件一直没有成立，后续操作没有执行。',
  keptPromise: 'Leader 的租约依赖该节点，所以它不会发起选举。',
  noElection: '没有节点发起选举。',
  onlyPreVotes: (servers) => z`${servers} 发出了 PreVote，但没有发起选举。`,
  elections: (count, won) => `其间有 ${count} 轮选举，${won ? `${won} 轮选出了` : '都没有选出'} Leader。`,
  startedElection: (servers) => z`${servers} 发起了选举。`,
  keepsChanging: (count) => `Leader 不断更替，按下按钮后已有 ${count} 轮选举。`,
  restartedLeader: (server) => z`${server} 宕机，重启后成了 Follower。`,
};

const stringsOf = (now: Situation): typeof en => ({ en, zh })[now.language];

/** Like `narrate`, for a figure with buttons. */
export const narratePress = (run: Run, move: UserMove, t: Names, controls?: Controls): Narration | null =>
  narrate(run, move, t, { ...controls, withPresses });

function withPresses(now: Situation, current: News): News {
  const { button, interrupts } = now.move;
  const news = button ? withWholePress(now, current) : current;
  return {
    ...news,
    sentences: [...say('answer', interrupts && stringsOf(now).cutShort(interrupts)), ...news.sentences],
  };
}

function withWholePress(now: Situation, current: News): News {
  const { moves, actions, network, words } = now;
  const hasWaited = moves.some(({ wait }) => wait);
  const earlier = moves.slice(0, -1);
  const requests = earlier.flatMap((move) => requestsOf(now, move));
  // A write's last attempt decides whether it has failed.
  const attempts = [...requests, ...requestsOf(now, now.move)];
  const hasFailed = requests.some(
    (one) => isFailedOrStale(one) && one === attempts.findLast(({ call }) => call === one.call),
  );
  const isCompacting = !now.move.refused && now.move.actions[0]?.type === 'snapshot';
  const affectsCluster = actions.some((one) => one.type !== 'snapshot' && !('client' in one));
  const state = isCompacting && (affectsCluster || hasWaited) ? describeState(now, '') : undefined;
  const told = [...(state?.sentences ?? []), ...current.sentences];
  const elected = moves.length > 1 && network.leader && now.isNew(network.leader) && now.name(network.leader);
  const restarted = now.since('leaderCrashed').find(({ server }) => isUp(now.server(server)));
  return {
    move: current.move,
    sentences: [
      ...describeAnswers(now, requests),
      ...(requests.length > 0 ? describeUnconfirmedWrites(now) : []),
      ...say('snapshot', earlier.some((move) => move.actions[0]?.type === 'snapshot') && describeCompaction(now)),
      ...(hasWaited ? [...say('elections', describeElections(now)), ...describeStepDown(now)] : []),
      ...say('stepDown', restarted && stringsOf(now).restartedLeader(now.name(restarted.server))),
      ...told,
      ...say('newLeader', elected && !told.some(({ text }) => text.includes(elected)) && words.newLeader(elected)),
      ...say('detail', ...(now.concernsLinks ? describeUnreached(now) : [])),
    ],
    isProblem: current.isProblem || hasFailed || Boolean(state?.isProblem) || keepsChanging(now),
  };
}

/** Gives the answers to requests, the bad ones first. Writes with the same answer share a sentence. */
function describeAnswers(now: Situation, all: readonly Request[]): Sentence[] {
  const { words } = now;
  const requests = all
    .filter(({ call, answer }) => !isOverwritten(now, call) && !(answer === 'unanswered' && hasTakenEffect(now, call)))
    .sort((a, b) => Number(isFailedOrStale(b)) - Number(isFailedOrStale(a)));
  return requests.flatMap((request) => {
    const { call, answer, server, isRetry } = request;
    const alike = requests
      .filter((one) => one.call.kind === 'put' && one.answer === answer && !one.isRetry)
      .map((one) => one.call);
    return say(
      'request',
      call.kind === 'put' && !isRetry ? words.write(now.entries(alike), answer) : describeAnswer(now, request),
      describeRefusal(now, request),
      describeSessionWait(now, request),
      answer === 'unanswered' && isWrite(call) && (isRetry || alike.length === 1) && describeOutlook(now, call),
      answer !== 'refused' && describeDuplicate(now, call),
      ...(server ? describeRisk(now, request, now.name(server)) : []),
    );
  });
}

/** Whether the current wait has had several leaders, and the latest one cannot expect to stay either. */
function keepsChanging({ network, move, milestones }: Situation): boolean {
  if (!move.wait || milestones.of('elected', move.step).length < 2) return false;
  return !network.leader || network.indirectVoters(network.leader).length > 0;
}

function describeElections(now: Situation): string | undefined {
  const { move } = now;
  const strings = stringsOf(now);
  if (move.wait === 'leader' && now.isUnsettled && !now.network.leader) return strings.waitedInVain;
  if (move.wait === 'fact' && now.isUnsettled) return strings.factNeverTrue;
  if (move.wait === 'lease' && now.isUnsettled) return strings.keptPromise;
  const campaigns = now.since('campaigned');
  const started = new Set(campaigns.flatMap(({ term, preVote }) => (preVote ? [] : term)));
  const won = new Set(now.since('elected').map(({ term }) => term));
  if (keepsChanging(now)) return strings.keepsChanging(started.size);
  // The sentence about the new leader covers a single election.
  if (started.size <= 1 && won.size > 0) return undefined;
  if (started.size > 1) return strings.elections(started.size, [...won].filter((term) => started.has(term)).length);
  const candidates = campaigns.flatMap(({ server, preVote }) => (preVote && started.size > 0 ? [] : server));
  const asking = [...new Set(candidates)].sort((a, b) => a - b);
  if (asking.length > 0)
    return (started.size > 0 ? strings.startedElection : strings.onlyPreVotes)(now.names(asking), asking.length);
  return move.wait && now.network.leader && !now.network.voters.some(isCandidate) ? strings.noElection : undefined;
}
