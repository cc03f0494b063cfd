// Sentences about taking, sending, installing and restoring a snapshot.

import { isRestoring } from '../../engine/frame.js';
import { endsSlowRestore } from '../../moves/next-change/snapshot-stages.js';
import { entries, joinSentences, messageNoun, type Phrase, say } from './phrases.js';
import type { Step } from './step.js';

export const describeSnapshot = (step: Step): Phrase | undefined =>
  (step.isLeader ? sending(step) : (restoring(step) ?? receiving(step))) ??
  (step.find('logCompacted') && step.server.keepsEntries ? taking(step) : undefined);

function taking({ me, server }: Step): Phrase {
  const { lastIncludedIndex: last, firstRetainedIndex: first, keepsEntries } = server;
  const covered = entries({ first: 1, last });
  if (!keepsEntries)
    return say(`${me} takes a snapshot, which replaces ${covered.en}.`, `${me} 生成快照，用它取代${covered.zh}。`);
  const kept = entries({ first, last });
  return say(
    `${me} takes a snapshot up to entry ${last}, and keeps ${kept.en} for followers that are behind.`,
    `${me} 生成截至条目 ${last} 的快照，并保留${kept.zh}，供落后的 Follower 追赶。`,
  );
}

/** The start, the middle and the end of a restore that takes time. */
function restoring(step: Step): Phrase | undefined {
  const { me, subject, from, message, server } = step;
  if (endsSlowRestore(step.events)) {
    const index = step.find('restored')?.index;
    return say(
      `${me} finishes restoring the snapshot up to entry ${index}.`,
      `${me} 从快照恢复完毕，状态推进到条目 ${index}。`,
    );
  }
  if (message?.kind !== 'InstallSnapshot' || !isRestoring(server)) return undefined;
  const index = server.lastIncludedIndex;
  if (step.find('snapshotInstalled'))
    return say(
      `${subject.en} gets all of ${from}’s snapshot up to entry ${index}, and starts to restore it.`,
      `${subject.zh}收齐 ${from} 截至条目 ${index} 的快照，开始恢复。`,
    );
  if (step.find('messageIgnored')?.reason !== 'outdated') return undefined;
  return say(
    `${subject.en} answers ${from}, but is still restoring the snapshot up to entry ${index}.`,
    `${subject.zh}响应了 ${from}，但仍在从截至条目 ${index} 的快照恢复。`,
  );
}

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
  if (
    message.success &&
    step.after.inspect(step.id).progress.some((one) => one.server === message.from && one.snapshot)
  )
    return say(
      `${me} hears from ${from}, which has not acknowledged the snapshot yet.`,
      `${me} 收到 ${from} 的响应，但对方还没有确认快照。`,
    );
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
    if (stage.type === 'taken') return taking(step);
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
