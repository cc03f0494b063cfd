// Runs the learner's node for one server: gives it `ctx`, collects the effects of each call and reads its fields.

import { ProblemError } from '../problem-error.js';
import { problem } from '../problems.js';
import type {
  Context,
  Effect,
  Environment,
  Handler,
  Message,
  NodeState,
  Packet,
  Program,
  Server,
  Stage,
  Stored,
  Timer,
} from '../types.js';
import { EMPTY } from './log.js';
import { randomOf } from './random.js';
import { checkMessage, copy, isCount, isObject, quote, readNode, readStored, refuse, toJson } from './validate.js';

const MAX_EFFECTS = 2_000;
/** About 11 days, which a recorded run can still hold as a deadline. */
const MAX_TIMER_MS = 1e9;

/** What a host needs of the world. */
export interface Surroundings {
  readonly stage: Stage;
  readonly servers: number;
  readonly seed: number;
  readonly now: number;
  packet(from: number, to: number, message: Message, origin: Packet['origin']): Packet;
  consoleOf(server: number): Environment['log'];
}

export interface Outcome {
  effects: Effect[];
  /** The state before the call, if it ended with an error. */
  after: NodeState;
  error: ProblemError | null;
}

type Node = Record<string, unknown>;

export class NodeHost implements Server {
  readonly id: number;
  isUp = true;
  state = EMPTY;
  saved: Stored | null = null;
  readonly timers = new Map<string, Timer>();
  lastApplied = 0;
  /** The data of the state machine by index, from its last restore on. */
  machine: unknown[] = [''];
  /** How far its own clock is ahead of the world's. */
  offsetMs = 0;
  /** How much longer its clock runs while a script wants no election. */
  graceMs = 0;
  /** The last term whose leader it has heard from, and when it first did. */
  heard = { term: -1, sinceMs: 0 };
  /** The number of effects after which the server crashes, in the next call that has more. */
  crashesAfter: number | null = null;
  program: Program;
  /** Set for the call whose line is wanted. Stacks are slow, so a failure is located in a second run. */
  watcher: { onCall?(node: Node): void; onEffect?(position: number): void } | null = null;
  /** The last goroutine that was reported to outlive its call. */
  goroutine: { call: number; place: string } | null = null;

  readonly #world: Surroundings;
  /** The JSON of each persisted state, with any fields of the learner's own. */
  readonly #texts = new WeakMap<Stored, string>();
  #node: Node = {};
  #environment!: Environment;
  #starts = 0;
  #clockMs = 0;
  #call = 0;
  /** `null` between calls, when `ctx` does nothing. */
  #effects: Effect[] | null = null;
  /** Kept, since the learner's code may catch what `ctx` throws. */
  #error: unknown = null;

  constructor(id: number, program: Program, world: Surroundings) {
    this.id = id;
    this.program = program;
    this.#world = world;
  }

  get now(): number {
    this.#clockMs = Math.max(this.#clockMs, this.#world.now + this.offsetMs);
    return this.#clockMs;
  }

  /** Before a timer fires. The offset is rounded, and a node must not find that its deadline is still ahead. */
  reach(timer: string): void {
    this.#clockMs = Math.max(this.#clockMs, this.timers.get(timer)?.deadlineMs ?? 0);
  }

  /** Validates a state for the disk. */
  toDisk(state: unknown): Stored {
    const { stage, servers } = this.#world;
    const saved = readStored(state, 'ctx.persist: state', stage, servers, this.saved ?? EMPTY);
    this.#texts.set(saved, toJson(state, 'ctx.persist: state'));
    return saved;
  }

  /** Gives the node the methods of another copy of the source, and keeps its fields. */
  adopt(program: Program): void {
    program.beginCall();
    Object.setPrototypeOf(this.#node, program.instantiate(this.#environment).prototype);
    this.program = program;
  }

  /** Whether the node's handler comes from its class, so that `adopt` replaces it. */
  inherits(handler: Handler): boolean {
    return handler !== 'constructor' && !Object.hasOwn(this.#node, handler);
  }

  /** Calls a handler, or constructs a new node. The effects are only listed; the world carries them out. */
  call(number: number, handler: Handler, args: unknown[], pause = false): Outcome {
    const { stage, servers } = this.#world;
    const effects: Effect[] = [];
    this.#call = number;
    this.#effects = effects;
    this.#error = null;
    try {
      if (handler === 'constructor') this.#construct(pause);
      else this.#handle(handler, args, pause);
      this.program.endCall();
      if (this.#error) throw this.#error;
      return { effects, after: readNode(this.#node, stage, servers, this.state), error: null };
    } catch (thrown) {
      return { effects, after: this.state, error: this.#explain(this.#error ?? thrown, handler, args) };
    } finally {
      this.#effects = null;
    }
  }

  #explain(thrown: unknown, handler: Handler, [first, second]: unknown[]): ProblemError {
    const error = this.program.explain(thrown) ?? thrown;
    if (error instanceof ProblemError)
      return new ProblemError(
        error.problem,
        error.line === null ? this.program.linesOf(error) : error.lines,
        error.blame,
      );
    const text = error instanceof Error ? `${error.name}: ${error.message}`.slice(0, 500) : quote(error);
    const input =
      handler === 'onMessage' ? `S${first}, ${(second as Message).type}` : first === undefined ? '' : quote(first);
    const values = { server: this.id, role: this.state.role, call: `${handler}(${input})`, text };
    return new ProblemError(problem('exception', values), this.program.linesOf(error));
  }

  #construct(pause: boolean): void {
    const world = this.#world;
    const random = randomOf(world.seed, this.id, this.#starts++);
    const onGoroutine = (place: string) => {
      this.goroutine = { call: this.#call, place };
    };
    this.#environment = { random, now: () => this.now, log: world.consoleOf(this.id), onGoroutine };
    this.program.beginCall();
    const Raft = this.program.instantiate(this.#environment);
    const saved = this.saved && JSON.parse(this.#texts.get(this.saved) as string);
    const context = this.#context();
    this.program.beginCall(pause);
    this.#node = new Raft(context, saved) as Node;
  }

  #handle(handler: Handler, args: unknown[], pause: boolean): void {
    const method = this.#node[handler];
    if (typeof method !== 'function') throw new ProblemError(problem('missingHandler', { handler }));
    this.watcher?.onCall?.(this.#node);
    this.program.beginCall(pause);
    const result: unknown = method.apply(this.#node, args);
    if (!isObject(result) || typeof result.then !== 'function') return;
    // A rejection that nobody handles would end a Node process.
    result.then(undefined, () => {});
    throw new ProblemError(problem('asyncHandler', { handler }));
  }

  #context(): Context {
    const { id } = this;
    const world = this.#world;
    const peers = Array.from({ length: world.servers }, (_, i) => i + 1).filter((peer) => peer !== id);
    const effect =
      <A extends unknown[]>(from: Stage, make: (...args: A) => Effect) =>
      (...args: A): void => {
        const effects = this.#effects;
        if (!effects || world.stage < from) return;
        try {
          if (effects.length === MAX_EFFECTS)
            throw new ProblemError(problem('effectStorm', { server: id, count: MAX_EFFECTS }));
          this.watcher?.onEffect?.(effects.length);
          effects.push(make(...args));
        } catch (error) {
          this.#error ??= error;
          throw error;
        }
      };
    const timerName = (name: unknown) =>
      typeof name === 'string' ? name : refuse('ctx.setTimer: name', name, 'string');
    const index = (value: unknown, path: string) => (isCount(value) ? value : refuse(path, value, 'count'));
    return {
      id,
      peers: [...peers],
      random: this.#environment.random,
      now: this.#environment.now,
      setTimer: effect(1, (name: string, ms: number) => {
        if (!Number.isFinite(ms) || ms < 0) refuse('ctx.setTimer: ms', ms, 'duration');
        return { type: 'setTimer', name: timerName(name), ms: Math.min(ms, MAX_TIMER_MS) };
      }),
      clearTimer: effect(1, (name: string) => ({ type: 'clearTimer', name: timerName(name) })),
      send: effect(1, (to: number, message: Message) => {
        if (!peers.includes(to)) refuse('ctx.send: to', to, 'peer');
        checkMessage(message, world.stage);
        const origin = { call: this.#call, effect: this.#effects?.length ?? 0 };
        return { type: 'send', packet: world.packet(id, to, message, origin) };
      }),
      persist: effect(3, (state: unknown) => ({ type: 'persist', saved: this.toDisk(state) })),
      apply: effect(2, (at: number, command: unknown) => ({
        type: 'apply',
        index: index(at, 'ctx.apply: index'),
        command: copy(command, 'ctx.apply: command'),
      })),
      restore: effect(4, (at: number, data: unknown) => ({
        type: 'restore',
        index: index(at, 'ctx.restore: index'),
        data: at === 0 ? '' : copy(data, 'ctx.restore: data'),
      })),
    };
  }
}
