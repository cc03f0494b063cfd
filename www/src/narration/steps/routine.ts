// Sentences about steps that decide nothing: ignored messages, disk writes and heartbeats.

import { messageNoun, type Phrase, say } from './phrases.js';
import type { Step } from './step.js';

export function describeIgnored(step: Step): Phrase | undefined {
  const { me, from, message } = step;
  const reason = step.find('messageIgnored')?.reason;
  if (!reason || !message) return undefined;
  const isVote = message.kind === 'RequestVoteReply' || message.kind === 'PreVoteReply';
  const reasons: Partial<Record<typeof reason, Phrase>> = {
    // A granted pre-vote carries the proposed term, which the receiver may be in by now.
    staleTerm:
      message.kind === 'PreVoteReply'
        ? say('it is late, and answers an earlier pre-vote', '它来得太晚，对应的是之前的预投票')
        : say(`it is from the earlier term ${message.term}`, `它来自旧任期 ${message.term}`),
    notAsked:
      isVote && step.isLeader
        ? say('it has already won', '自己已经当选')
        : say('it no longer waits for one', '对应的请求已经结束'),
    outdated:
      message.kind === 'InstallSnapshot'
        ? say('it has already committed all that the snapshot covers', '快照涵盖的条目都已提交')
        : say('it is outdated', '其内容已经过时'),
  };
  const [why, noun] = [reasons[reason], messageNoun(message)];
  if (!why) return step.quote('messageIgnored');
  const asksForVote = message.kind === 'RequestVote' || message.kind === 'PreVote';
  const verb = step.sent.some(({ success }) => success === false)
    ? say(asksForVote ? 'refuses' : 'rejects', '拒绝')
    : say('ignores', '忽略');
  return say(`${me} ${verb.en} ${from}’s ${noun.en}: ${why.en}.`, `${me} ${verb.zh} ${from} 的${noun.zh}：${why.zh}。`);
}

export function describeRoutine(step: Step): Phrase | undefined {
  const { me, from, message, sent } = step;
  if (message) {
    const noun = messageNoun(message);
    return say(`${me} gets ${from}’s ${noun.en}.`, `${me} 收到 ${from} 的${noun.zh}。`);
  }
  const last = sent.at(-1);
  if (step.find('writeDurable')) {
    if (!last || step.isLeader) return say(`${me} finishes a write to its disk.`, `${me} 完成一次持久化。`);
    const noun = messageNoun(last);
    return say(
      `${me} finishes a write to its disk, so it can send its ${noun.en}.`,
      `${me} 完成持久化，这才发出${noun.zh}。`,
    );
  }
  if (!last || !step.isLeader || (step.find('acted')?.type ?? 'heartbeat') !== 'heartbeat') return undefined;
  const names = step.names(sent.map(({ to }) => to));
  return say(
    `${me}’s heartbeat timer fires, so it contacts ${names.en}.`,
    `${me} 的心跳定时器到期，发消息给 ${names.zh}。`,
  );
}
