// Decides which messages a sequence diagram shows.

import type { GivenLogs } from '../../scenario/given-logs.js';
import { type Highlight, hasMessage } from '../../scenario/presentation/highlight.js';
import { hasCommitted } from './labels.js';
import { isRepeat } from './read-messages.js';
import { hasGainedLease, type Message } from './trace.js';

const isHeartbeat = ({ data }: Message): boolean => data.kind === 'AppendEntries' && data.entries === 0;

/** Whether a message is hidden by default. A reply whose request is unknown counts as that of a heartbeat. */
const isRoutine = (message: Message): boolean =>
  isHeartbeat(message) ||
  isRepeat(message) ||
  Boolean(message.isEmptyChunk || message.isRepeated) ||
  (message.data.kind === 'AppendEntriesReply' && (!message.request || isHeartbeat(message.request)));

export const isNamed = ({ data }: Message, highlight: Highlight): boolean =>
  hasMessage(highlight, data.kind, data.from, data.to);

/** What a caption points at: the named messages that are in flight, or else those that were sent last. */
export function pointedAt(messages: Message[], step: number, highlight: Highlight): Message[] {
  const named = messages.filter((message) => message.sent.step <= step && isNamed(message, highlight));
  const inFlight = named.filter(({ ended }) => !ended || ended.step > step);
  const found = inFlight.length > 0 ? inFlight : named;
  const work = found.filter((message) => !isRoutine(message));
  if (inFlight.length > 0) return work.length > 0 ? work : found;
  return named.filter(({ sent }) => sent.timeMs === named.at(-1)?.sent.timeMs);
}

/** All but the heartbeats, empty chunks, repeats and routine replies that change nothing and are not among `pointed`. */
export function shownMessages(messages: Message[], pointed: Set<Message>, given: GivenLogs | undefined): Set<Message> {
  const shown = new Set<Message>();
  for (const message of messages) {
    const { isPicked, isForRead, confirmsRead, data, request } = message;
    const matters = isPicked || isForRead || confirmsRead || data.success === false || changesReceiver(message, given);
    if (isRoutine(message) && !matters && !pointed.has(message)) continue;
    shown.add(message);
    if (request) shown.add(request);
  }
  // Shows a whole round of heartbeats if one of them is shown, or the other servers would seem to have been sent nothing.
  const broadcastOf = ({ data, sent }: Message) => `${data.from} ${sent.step} ${data.index}`;
  const broadcasts = new Set([...shown].filter(isHeartbeat).map(broadcastOf));
  for (const message of messages) if (isHeartbeat(message) && broadcasts.has(broadcastOf(message))) shown.add(message);
  return shown;
}

/** The AppendEntries that ask a majority to confirm a read. If those that were sent for it are lost, a later heartbeat does. */
export function readRounds(messages: Message[]): Set<Message> {
  const roundOf = ({ data, sent }: Message) => `${data.from} ${sent.step}`;
  const answered = messages.flatMap(({ confirmsRead, request }) => (confirmsRead && request ? request : []));
  const rounds = new Set(answered.filter(isHeartbeat).map(roundOf));
  return new Set(messages.filter((one) => one.isForRead || (isHeartbeat(one) && rounds.has(roundOf(one)))));
}

function changesReceiver({ receiver }: Message, given: GivenLogs | undefined): boolean {
  if (!receiver) return false;
  const [before, after] = receiver;
  const keys = ['look', 'term', 'leader', 'lastIndex'] as const;
  return (
    keys.some((key) => before[key] !== after[key]) ||
    hasCommitted(before, after, given) ||
    hasGainedLease(before, after)
  );
}
