// Sentences about taking, sending and installing a snapshot.

import { entries, joinSentences, messageNoun, type Phrase, say } from './phrases.js';
import type { Step } from './step.js';

export const describeSnapshot = (step: Step): Phrase | undefined => (step.isLeader ? sending(step) : receiving(step));

function receiving(step: Step): Phrase | undefined {
  const { subject, from, message } = step;
  if (message?.kind !== 'InstallSnapshot' || step.find('messageIgnored')) return undefined;
  const installed = step.find('snapshotInstalled');
  if (installed) {
    const covered = entries({ first: 1, last: installed.index });
    return say(
      `${subject.en} installs ${from}’s snapshot, which replaces ${covered.en}.`,
      `${subject.zh}收齐并安装 ${from} 的快照，用它取代${covered.zh}。`,
    );
  }
  const bytes = step.find('snapshotReceived')?.bytes;
  if (bytes)
    return say(
      `${subject.en} has ${bytes} bytes of ${from}’s snapshot, and waits for the rest.`,
      `${subject.zh}已收到 ${from} 快照的前 ${bytes} 字节，等待后续分块。`,
    );
  return say(
    `${subject.en} gets no new part of the snapshot, and tells ${from} how much it has.`,
    `${subject.zh}没有得到新的快照数据，只向 ${from} 报告接收进度。`,
  );
}

function sending(step: Step): Phrase | undefined {
  const { me, from, message } = step;
  if (step.find('commitAdvanced') || step.find('entriesAppended') || step.find('messageIgnored')) return undefined;
  const progress = step.find('progressChanged');
  if (progress?.state === 'snapshot') return startOfTransfer(step, [progress.follower]);
  if (message?.kind !== 'InstallSnapshotReply') return undefined;
  if (message.success)
    return say(
      `${me} hears that ${from} has everything up to entry ${message.index}.`,
      `${me} 得知 ${from} 已有截至条目 ${message.index} 的全部数据。`,
    );
  return step.sent.some(({ kind }) => kind === 'InstallSnapshot')
    ? say(
        `${me} hears how much of the snapshot ${from} has, and sends another chunk.`,
        `${me} 得知 ${from} 的快照接收进度，继续发送分块。`,
      )
    : say(`${me} hears how much of the snapshot ${from} has.`, `${me} 得知 ${from} 的快照接收进度。`);
}

function startOfTransfer(step: Step, followers: number[]): Phrase {
  const [{ me }, names] = [step, step.names(followers)];
  const has = new Set(followers).size > 1 ? 'have' : 'has';
  const space = names.zh.endsWith('个节点') ? '' : ' ';
  return say(
    `${me} has compacted entries that ${names.en} ${has} not confirmed, so it sends its snapshot.`,
    `${names.zh}${space}尚未确认的条目已被压缩，${me} 改发快照。`,
  );
}

/** The Sandbox's sentences for the stages at which Next change stops. */
export function describeSnapshotStages(step: Step): Phrase | undefined {
  const { me, subject, from, message } = step;
  const stages = step.readSnapshotStages();
  const followers = (type: 'sent' | 'undeliverable'): number[] =>
    stages.flatMap((stage) => (stage.type === type && 'follower' in stage ? stage.follower : []));
  const sentences = stages.flatMap((stage): Phrase | [] => {
    if (stage.type === 'taken') {
      const covered = entries({ first: 1, last: stage.index });
      return say(`${me} takes a snapshot, which replaces ${covered.en}.`, `${me} 生成快照，用它取代${covered.zh}。`);
    }
    if (stage.type !== 'needed' || !message) return [];
    const noun = messageNoun(message);
    return say(
      `${subject.en} rejects ${from}’s ${noun.en}: it needs entry ${stage.index}, which ${from} has compacted into a snapshot.`,
      `${subject.zh}拒绝 ${from} 的${noun.zh}：自己缺少条目 ${stage.index}，而 ${from} 已把它压缩进快照。`,
    );
  });
  const [reached, unreached] = [followers('sent'), followers('undeliverable')];
  if (reached.length > 0) sentences.push(startOfTransfer(step, reached));
  else if (unreached.length > 0) {
    const names = step.names(unreached);
    sentences.push(
      say(
        `${me} has to send its snapshot to ${names.en}, which it cannot reach.`,
        `${me} 需要发送快照，但联系不上 ${names.zh}。`,
      ),
    );
  }
  return sentences.length > 0 ? sentences.reduce(joinSentences) : undefined;
}
