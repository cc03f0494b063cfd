// The calls that one step makes to the handlers of raft-core, and the one at which `stepInto` pauses.

import type { EventView, RpcView } from '../../engine.js';

/**
 * What a node is handling: a message, a timer, a request of a client or an operator, or the completion of a write or of applying.
 * The timer `deadline` is a leader's check-quorum or transfer timeout, and `tick` means that time passes and no timer fires.
 */
export type NodeInput = { server: number } & (
  | ({ kind: 'message'; from: number } & RpcView)
  | { kind: 'timer'; type: 'election' | 'heartbeat' | 'deadline' | 'tick'; ticks: number }
  | { kind: 'request'; type: 'propose'; command: string }
  | { kind: 'request'; type: 'read'; mode: 'readIndex' | 'lease' }
  | { kind: 'request'; type: 'changeMembership'; change: Record<string, number | number[]> }
  | { kind: 'request'; type: 'transferLeadership'; target: number }
  | { kind: 'request'; type: 'compact'; index: number }
  | { kind: 'request'; type: 'campaign' | 'heartbeat' | 'changeRules' }
  | { kind: 'completion'; type: 'persisted'; write: number }
  | { kind: 'completion'; type: 'applied'; index: number }
);

/** `Call` in raft-wasm/src/engine/debug/trace.rs. */
export interface HandlerCall {
  input: NodeInput;
  nextEvent: number;
  events: number;
}

export function parseCalls(json: string): HandlerCall[] {
  return (JSON.parse(json) as HandlerCall[]).map(({ input, ...call }) => {
    // The console previews only the first properties.
    const { kind, type, server } = input;
    return { ...call, input: Object.assign({ kind, type, server }, input) };
  });
}

/** The call that emits an event, or else the one nearest to it. `undefined` if the step gives no node any input. */
export function callOf(calls: HandlerCall[], { id, kind }: Pick<EventView, 'id' | 'kind'>): HandlerCall | undefined {
  const emitting = calls.find(({ nextEvent, events }) => nextEvent <= id && id < nextEvent + events);
  if (emitting) return emitting;
  const inputs = calls.filter(({ input }) => input.type !== 'tick');
  // A message that is sent after a write is still the answer to the input that caused the write.
  const causes = inputs.filter(({ input }) => input.kind !== 'completion');
  const candidates = causes.length > 0 ? causes : inputs.slice(0, 1);
  // The event of a delivery or a request comes before its call.
  const limit = Math.max(kind === 'delivered' ? id + 1 : id, candidates[0]?.nextEvent ?? 0);
  return candidates.findLast(({ nextEvent }) => nextEvent <= limit);
}
