import type { EventRecord, MarkerRecord, MessageRecord, ServerRecord, ViolationRecord } from '../generated/glue.js';
import type { Fact, MessageData, ReadBlock, TransferBlock } from './catalog/types.js';
import { commitVoters, readVoters } from './majority.js';
import type { CommitBlock, EventPayload, EventView, Marker, MessageView, ServerView, ViolationView } from './views.js';
import { englishBlock, englishEvent, englishFact, englishMessage, englishViolation } from './wording/events.js';

// The engine reports only data. These functions add the English sentences.

/** `eventAt` looks up an earlier event by its id. */
export function toEventView(
  record: EventRecord,
  eventAt: (id: number) => Pick<EventRecord, 'id' | 'kind' | 'server' | 'step'> | undefined,
): EventView {
  const event = Object.assign(record, { text: englishEvent(record as unknown as EventPayload) }) as EventView;
  if (event.kind !== 'becomeFollower' || event.data.reason.type !== 'noQuorum') return event;
  // The reason covers two causes. A leader that cannot commit reports the blocked entry first, in the same step.
  let before = event.id > 0 ? eventAt(event.id - 1) : undefined;
  if (!before) return event;
  while (before?.step === event.step && before.kind !== 'commitBlocked')
    before = before.id > 0 ? eventAt(before.id - 1) : undefined;
  const isBlocked = before?.step === event.step && before.server === event.server;
  event.stepDownCause = isBlocked ? 'noCommits' : 'noReplies';
  return event;
}

/** The events that a simulation has reported. */
export const toEventViews = (
  records: EventRecord[],
  simulation: { events(since: number, limit: number): EventRecord[] },
): EventView[] => records.map((record) => toEventView(record, (id) => simulation.events(id, 1)[0]));

export function toMarker(record: MarkerRecord): Marker {
  const { event: kind, data, server } = record;
  return Object.assign(record, { text: englishEvent({ kind, data, server } as EventPayload) }) as Marker;
}

export function toMessageView(record: MessageRecord): MessageView {
  const data = record.data as MessageData;
  return { ...record, data, summary: englishMessage(data, record.rpc) };
}

export function toViolationView(record: ViolationRecord): ViolationView {
  const { cause: given, ...rest } = record;
  const { invariant, name } = record;
  const facts = record.facts as [Fact, Fact];
  const [first, second] = facts;
  const cause = given ? { cause: given as Fact } : {};
  return {
    ...rest,
    ...cause,
    contradiction: facts,
    text: englishViolation({ invariant, name, facts, ...cause }),
    facts: [englishFact(first), englishFact(second)],
  };
}

/** `needsMajority` says whether the rule `majority` is on. */
export function toServerView(record: ServerRecord, needsMajority: () => boolean): ServerView {
  const { id } = record;
  const commitBlock = record.commitBlock as CommitBlock | null;
  const readBlock = record.readBlock as ReadBlock | null;
  const transferBlock = record.transferBlock as TransferBlock | null;
  const { joint } = record.configuration;
  const commitOf = joint && commitBlock ? commitVoters(record as ServerView, needsMajority()) : 'all';
  const readOf = joint && readBlock ? readVoters(record as ServerView, needsMajority()) : 'all';
  return {
    ...record,
    commitBlock,
    readBlock,
    transferBlock,
    commitBlocked: commitBlock && englishBlock.commit(id, commitBlock, commitOf),
    readBlocked: readBlock && englishBlock.read(id, readBlock, readOf),
    transferBlocked: transferBlock && englishBlock.transfer(id, transferBlock),
  };
}
