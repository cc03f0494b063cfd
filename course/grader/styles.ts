// A scripted test that a node's style keeps from finishing runs again, adapted to that style. The adapted run is a trial
// of its own, so the first run keeps the steps and the hash that stored failure files have.
//
// The adapted run for each style:
// - singleEntries: sends the same entries one at a time, and checks each.
// - lateCompaction: repeats each entry as often as the node needs to compact, up to 120 times, and calls `onCompact` up to 10 times.
// - cappedCommit: sends no `leaderCommit` past the end of a request, like the node's own leader.
// - ownTermCommit: commits the entries of a snapshot in their own term.
// - ignoredTerm: tells the node of a higher term that it ignored, this time in a vote reply or a RequestVote.
// - checkQuorum: deposes the leader before its timer fires.
// - slowApply: waits 20 times as long for the follower.

import type { Obstacle, Style, Text, Trial } from './types.js';

/** The seeds that a test tries, if an election interrupts it. */
const MAX_SEED = 5;

/** Why a test is incomplete, if the adapted run does not finish either. */
export const REASONS: Record<Obstacle, Text> = {
  singleEntries: {
    en: 'A follower did not store the entries, even one at a time.',
    zh: '即使逐个发送，Follower 也没有保存这些条目。',
  },
  lateCompaction: {
    en: 'The test needs a snapshot, and onCompact took none, even with a longer log.',
    zh: '这项测试需要快照，但即使加长日志，onCompact 也没有生成快照。',
  },
  cappedCommit: {
    en: 'A follower committed past the end of a request.',
    zh: 'Follower 提交的范围超出了请求的末尾。',
  },
  ownTermCommit: {
    en: 'A follower did not apply the entries that the test needs for a snapshot.',
    zh: 'Follower 没有应用测试生成快照所需的条目。',
  },
  ignoredTerm: {
    en: 'The test needs a server to adopt a higher term, and no message made it do so.',
    zh: '这项测试需要节点采用更高的任期，但任何消息都没能让它这样做。',
  },
  checkQuorum: {
    en: 'The leader stepped down before the test could depose it.',
    zh: '测试还没来得及迫使 Leader 退位，它就自行退位了。',
  },
  slowApply: {
    en: 'The test needs a follower to apply an entry while its replies are lost, and it did not.',
    zh: '这项测试需要 Follower 在响应丢失期间应用条目，但它没有应用。',
  },
  election: {
    en: `A server started an election that the test could not hold back, with each of ${MAX_SEED} seeds.`,
    zh: `换了 ${MAX_SEED} 个随机种子，每次都有节点发起测试无法推迟的选举。`,
  },
};

export const STYLES = Object.keys(REASONS).filter((obstacle) => obstacle !== 'election') as Style[];

/** The trial to run after one that has ended at an obstacle. `undefined` if nothing is left to try. */
export function adapt(trial: Trial, obstacle: Obstacle): Trial | undefined {
  if (obstacle === 'election') return trial.seed < MAX_SEED ? { ...trial, seed: trial.seed + 1 } : undefined;
  const { adaptedTo = [] } = trial;
  return adaptedTo.includes(obstacle) ? undefined : { ...trial, adaptedTo: [...adaptedTo, obstacle] };
}
