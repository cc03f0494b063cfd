// Writes a trial as a recorded run, which the stage, the logs, the events and the diagram can show.

import { INVARIANTS } from '../../www/src/engine/catalog/names.js';
import type { GivenState } from '../../www/src/scenario/recorded/format.js';
import { type GivenStep, RunWriter } from '../../www/src/scenario/recorded/writer.js';
import { Events } from './events.js';
import { compile, planOf } from './replay.js';
import { examine } from './run.js';
import type { NodeHost } from './simulation/host.js';
import { firstRemoved, isFromLeader } from './simulation/log.js';
import { isCount, isObject, quote } from './simulation/validate.js';
import type { Step, World } from './simulation/world.js';
import { testsOf } from './tests.js';
import { checkTrial } from './trial.js';
import type { Call, Entry, Failure, Message, Recording, Source, Trial } from './types.js';

const MAX_LOGS = 10_000;
const RUN_TITLE = { en: 'Your Raft', zh: '你的 Raft' };

type ServerState = NonNullable<NonNullable<GivenState['servers']>[number]>;

const shown = ({ term, command }: Entry) =>
  command === null
    ? { term, kind: 'noop' as const, text: 'no-op' }
    : { term, kind: 'command' as const, text: typeof command === 'string' ? command : quote(command) };

/** The fields for the inspector. A field of the learner's own may have any name and value, so it is shown only if it is plain. */
function rpcOf(message: Message): object {
  const isPlain = ([name, value]: [string, unknown]) =>
    !(name in Object.prototype) && !['client', 'data', 'entries', 'configuration'].includes(name) && !isObject(value);
  const fields = Object.fromEntries(Object.entries(message).filter(isPlain));
  if (message.type !== 'AppendEntries' || !Array.isArray(message.entries) || !isCount(message.prevLogIndex))
    return fields;
  const entries = message.entries.filter((entry) => isCount(entry?.term));
  return { ...fields, entries: entries.map((entry, i) => ({ index: message.prevLogIndex + 1 + i, ...shown(entry) })) };
}

class Recorder {
  readonly events = new Events();
  readonly calls: Recording['calls'] = [];
  readonly #writer: RunWriter;
  /** The last step is written once it is known whether the run fails in it. */
  #pending: GivenStep | null = null;
  /** By server: whom it follows in which term, and who voted for it in which term. */
  readonly #leaders = new Map<string, number>();
  readonly #voters = new Map<string, Set<number>>();
  #drawn = new Set<number>();

  constructor({ test, stage, servers, seed }: Trial) {
    const title = testsOf(stage).find(({ id }) => id === test)?.title ?? RUN_TITLE;
    this.#writer = new RunWriter({ id: 'own-raft', title, cluster: { servers, seed } });
  }

  add(step: Step, world: World): void {
    if (this.#pending) this.#writer.add(this.#pending);
    this.events.addStep(step, world);
    const { call } = step;
    if (call) this.#note(call, world);
    const messages = world.network.flights.map(({ packet: { id, sentMs, message }, arrivesMs }) => {
      const { data, event } = this.events.packets.get(id) ?? {};
      const fixed = this.#drawn.has(id) ? {} : { ...data, sentMs, sentEvent: event, rpc: rpcOf(message) };
      return [id, { ...fixed, arrivesMs: arrivesMs < Infinity ? arrivesMs : null }] as const;
    });
    this.#drawn = new Set(messages.map(([id]) => id));
    const servers = world.hosts.map((host) => ({
      ...this.#timerOf(host, world),
      ...((!call || call.server === host.id) && this.#stateOf(host, world)),
    }));
    this.#pending = {
      timeMs: world.now,
      state: { servers, messages: Object.fromEntries(messages) },
      events: this.events.take(),
    };
  }

  text(endMs: number, failure: Failure | null): string {
    const last = this.#pending ?? { timeMs: 0 };
    if (!failure) {
      this.#writer.add(last);
      return this.#writer.text({ endMs });
    }
    const { invariant, facts, step, server, text } = failure;
    const { timeMs } = last;
    const name = INVARIANTS.find(([id]) => id === invariant)?.[1];
    const event = this.events.addFailure(failure, name);
    const violations =
      name && facts ? [{ step, timeMs, event, invariant, name, servers: server ? [server] : [], facts }] : [];
    this.#writer.add({
      timeMs,
      state: { ...last.state, violations },
      events: [...(last.events ?? []), ...this.events.take()],
    });
    return this.#writer.text({ moments: [{ number: 1, step, timeMs, text }] });
  }

  #note(call: Call, world: World): void {
    const { number, server, handler, packet } = call;
    this.calls.push({ call: number, step: world.step, server, handler });
    if (!packet) return;
    const key = `${server}:${packet.message.term}`;
    if (isFromLeader(call)) this.#leaders.set(key, packet.from);
    if (packet.message.type === 'RequestVoteReply' && packet.message.voteGranted)
      this.#voters.set(key, (this.#voters.get(key) ?? new Set<number>()).add(packet.from));
  }

  /** A deadline that the node keeps in a field of its own is not known, and so not drawn. */
  #timerOf({ state, timers, isUp, offsetMs }: NodeHost, { timing }: World): ServerState {
    const name = state.role === 'leader' ? 'heartbeat' : 'election';
    const timer = isUp && (name === 'heartbeat' || timing.hasElectionTimer) ? timers.get(name) : undefined;
    return timer ? { timer: name, deadlineMs: timer.deadlineMs - offsetMs, timeoutMs: timer.ms } : { timer: null };
  }

  #stateOf({ id, isUp, state, saved, lastApplied }: NodeHost, { stage, network, hosts }: World): ServerState {
    const { role, currentTerm, votedFor, commitIndex, snapshot, log } = state;
    const key = `${id}:${currentTerm}`;
    const disk = stage < 3 ? state : saved;
    const links = network.links.filter(({ from }) => from === id);
    const base = { lastIncludedIndex: snapshot.index, lastIncludedTerm: snapshot.term };
    const configuration = {
      voters: hosts.map((host) => host.id),
      votersOutgoing: [],
      learners: [],
      learnersNext: [],
      joint: false,
    };
    return {
      status: isUp ? 'up' : stage < 3 ? 'paused' : 'crashed',
      role,
      currentTerm,
      votedFor,
      commitIndex,
      lastApplied,
      leader: role === 'leader' ? id : (this.#leaders.get(key) ?? null),
      votesGranted: role === 'candidate' ? [...new Set([id, ...(this.#voters.get(key) ?? [])])] : [],
      log: { ...base, entries: log.map(shown) },
      snapshot: snapshot.index > 0 ? { ...base, bytes: JSON.stringify(snapshot.data).length, configuration } : null,
      durable: {
        currentTerm: disk?.currentTerm ?? 0,
        votedFor: disk?.votedFor ?? null,
        lastIndex: disk?.lastIndex ?? 0,
      },
      durableIndex: disk ? (firstRemoved(state, disk) ?? state.lastIndex + 1) - 1 : 0,
      cut: links.filter(({ isCut }) => isCut).map(({ to }) => to),
      held: links.filter(({ isHeld }) => isHeld).map(({ to }) => to),
    };
  }
}

/**
 * Runs a trial again, such as that of a failure. The same source and trial give the same hash in Node and in the page.
 * Throws a `TypeError` for a wrong trial. Source that cannot be loaded gives an empty run with the failure.
 */
export function record(source: Source, trial: Trial): Recording {
  const recorder = new Recorder(checkTrial(trial));
  const logs: Recording['logs'] = [];
  const program = compile(source, trial);
  if ('code' in program)
    return { run: recorder.text(0, program), hash: program.hash, failure: program, notes: [], logs, calls: [] };
  const { hash, failure, world } = examine(program, trial, planOf(trial), {
    onStep: (step, world) => recorder.add(step, world),
    onLog: (step, server, text) => logs.length < MAX_LOGS && logs.push({ step, server, text }),
  });
  const notes = [...world.notes.values()];
  return { run: recorder.text(world.now, failure), hash, failure, notes, logs, calls: recorder.calls };
}
