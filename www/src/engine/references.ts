// Where the API takes an id, it also takes the object that it returned for that id.
//
// Each kind of object is recognised by a field that only it has, so an event is never taken for the message with the same
// id. Any other value passes through unchanged, and the argument check that follows rejects it.

import type { BranchView, MessageSelector } from '../generated/glue.js';

/** A server's id, its name (`'S1'`), or an object from `inspect()`, `view()` or `frame()`. */
export type ServerRef = number | `S${number}` | { id: number; role: unknown };
/** A message's id, a pattern, or an object from `messages()`, `view()` or `frame()`. */
export type MessageRef = MessageSelector | { id: number; from: number; to: number };
/** An event's id, an event, a marker, or an object that names one: a violation, an outcome or a message. */
export type EventRef =
  number | { id: number; step: number } | { event: number } | { firstEvent: number } | { sentEvent: number };
/** A branch's id, or an object from `branches()`. */
export type BranchRef = number | BranchView;

export function serverId(server: ServerRef): number {
  if (typeof server === 'string' && /^s\d+$/i.test(server)) return Number(server.slice(1));
  return (field(server, 'id', 'role') ?? server) as number;
}

export const messageSelector = (message: unknown): MessageSelector =>
  (field(message, 'id', 'from') ?? message) as MessageSelector;

export const eventId = (event: EventRef): number =>
  (field(event, 'id', 'step') ??
    field(event, 'event') ??
    field(event, 'firstEvent') ??
    field(event, 'sentEvent') ??
    event) as number;

export const branchId = (branch: BranchRef): number => (field(branch, 'id', 'forkStep') ?? branch) as number;

/** `value[key]`, if `value` is an object that has the field `marker`. */
function field(value: unknown, key: string, marker = key): unknown {
  return typeof value === 'object' && value !== null && marker in value ? Reflect.get(value, key) : undefined;
}
