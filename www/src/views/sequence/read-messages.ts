// Finds the messages that a read causes: the heartbeats that confirm it, and the ReadIndex messages that only repeat others.

import type { Message } from './trace.js';

/** What one step has brought. */
interface Step {
  sent: Message[];
  ended: Message[];
  /** The servers that a client's read has reached. */
  asked: number[];
  /** How many reads were confirmed. */
  confirmed: number;
}

/** Whether a message only repeats an earlier one. It no longer counts as a repeat if that one is lost. */
export const isRepeat = ({ repeats }: Message): boolean => repeats !== undefined && !repeats.isLost;

/**
 * Marks the messages of reads. A follower sends ReadIndex again at its second heartbeat without a reply, and the leader may answer
 * both.
 */
export class ReadMessages {
  /** By follower and by content: the first ReadIndex and the first reply since its latest read arrived. */
  readonly #firsts = new Map<number, Map<string, Message>>();

  /** Sets `repeats` and `isForRead`, and corrects `confirmsRead`. It must get every step, in order. */
  mark({ sent, ended, asked, confirmed }: Step): void {
    const lostReplies = ended.filter(({ data, isLost }) => isLost && data.kind === 'ReadIndexReply');
    for (const follower of [...asked, ...lostReplies.map(({ data }) => data.to)]) this.#firsts.delete(follower);
    for (const message of sent) this.#findFirst(message);

    const arrived = ended.filter(({ isLost }) => !isLost);
    // A repeat that arrives before the first message does its work, and so no longer counts as a repeat.
    for (const message of arrived) if (!message.repeats?.ended) message.repeats = undefined;
    const repeatedReplies = sent.filter((one) => one.data.kind === 'ReadIndexReply' && isRepeat(one));
    if (repeatedReplies.length === confirmed) for (const message of arrived) message.confirmsRead = false;

    // A leader begins a round of heartbeats in the step in which a read reaches it.
    const requests = arrived.filter((one) => one.data.kind === 'ReadIndex' && !isRepeat(one));
    const leaders = [...asked, ...requests.map(({ data }) => data.to)];
    for (const message of sent)
      message.isForRead = message.data.kind === 'AppendEntries' && leaders.includes(message.data.from);
  }

  #findFirst(message: Message): void {
    const { data, rpc, isCopy } = message;
    if (!('upto' in rpc) || isCopy) return;
    const follower = data.kind === 'ReadIndex' ? data.from : data.to;
    const firsts = this.#firsts.get(follower) ?? new Map<string, Message>();
    this.#firsts.set(follower, firsts);
    const content = [data.kind, data.from, data.to, data.term, rpc.upto].join();
    const first = firsts.get(content);
    if (first && !first.isLost) message.repeats = first;
    else firsts.set(content, message);
  }
}
