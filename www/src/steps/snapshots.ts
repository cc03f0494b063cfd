// Sentences about sending and installing a snapshot.

import { entries, type Phrase, say } from './phrases.js';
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
  if (progress?.state === 'snapshot') {
    const follower = step.name(progress.follower);
    return say(
      `${me} has compacted entries that ${follower} has not confirmed, so it sends its snapshot.`,
      `${follower} 尚未确认的条目已被压缩，${me} 改发快照。`,
    );
  }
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
