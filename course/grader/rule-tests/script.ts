// The steps that rule tests and schedules are written in. A correct node may defer its work to a timer, so a step waits
// for what it expects. It may also leave a refusal unanswered, which is the same as a lost reply.
//
// A failure file keeps its hash only while the steps before its failure stay the same. So a step that decides between a
// failure and a note runs `onSeparateCluster`, and steps for a node's style run only if the test `isAdaptedTo` it.

import type { RuleId } from '../../../www/src/analysis/algorithm/rules.js';
import { ProblemError } from '../problem-error.js';
import { type Code, problem, textOf } from '../problems.js';
import { holds } from '../simulation/log.js';
import { MAX_TIMEOUT_MS } from '../simulation/world.js';
import { CONSEQUENCES, type Consequence, type Pair } from '../symptoms/consequences.js';
import { failStalled } from '../symptoms/observations.js';
import type {
  Blame,
  Call,
  Cluster,
  Effect,
  Entry,
  Field,
  Message,
  NodeState,
  Packet,
  Problem,
  ScriptedTest,
  Stage,
  Style,
} from '../types.js';
import { fill } from './entries.js';
import { accepts, entriesOf, inTermsOf, listOf } from './made-up.js';
import { compactionLength, compactsAtAll, OFFERS, skipsNewTerm } from './probes.js';

/** The learner's line is the one that sent the packet, or set the field or timer, or wrote the entry with that index. */
type At = Field | 'timer' | Packet | number | undefined;

export interface Definition {
  id: string;
  rule: RuleId;
  lesson: string;
  /** 3 by default. */
  servers?: number;
  title: Pair;
  /** What to write. It is shown with the failures that the script itself finds, unless the run shows another cause. */
  hint: Pair;
  /** What follows from those failures. */
  consequence?: Consequence;
  run(script: RuleTestScript): void;
}

export function define(group: 'rule' | 'schedule', stage: Stage, definitions: Definition[]): ScriptedTest[] {
  return definitions.map((definition) => {
    const { id, rule, lesson, servers = 3, title } = definition;
    const run = (cluster: Cluster) => definition.run(new RuleTestScript(cluster, definition));
    return { id, group, stage, rule, lesson, servers, title: { en: title[0], zh: title[1] }, run };
  });
}

/** What a node did with a request. */
export interface Answer {
  reply: Packet | undefined;
  /** The reply has `voteGranted` or `success`. */
  accepted: boolean;
  /** The call that received the request. */
  call: Call;
}

const LATENCY_MS = 5;
/** Long enough for work that waits for the next heartbeat, and too short for a leader to give up on its followers. */
const DEFER_MS = 100;

export class RuleTestScript {
  readonly cluster: Cluster;
  readonly ids: number[];
  /** The longest election timeout at the start. Waits are multiples of it, so that a node may choose its own timing. */
  readonly timeoutMs: number;
  /** Whether the node's election timer is one that the host can see and fire. */
  readonly hasElectionTimer: boolean;
  /** How many entries stand for each entry of a test of snapshots, so that the node compacts them. Mostly 1. */
  readonly scale: number;
  /** The number of times that a follower has stored the entries that it was sent. */
  appended = 0;
  readonly #definition: Definition;
  readonly #styles: readonly Style[];
  /** The call that the script caused last. */
  #blamed: Call | undefined;

  constructor(cluster: Cluster, definition: Definition, styles: readonly Style[] = cluster.trial.adaptedTo ?? []) {
    this.cluster = cluster;
    this.#styles = styles;
    this.#definition = definition;
    this.ids = Array.from({ length: definition.servers ?? 3 }, (_, at) => at + 1);
    this.hasElectionTimer = cluster.timing.hasElectionTimer;
    const timers = this.ids.map((id) => cluster.server(id).timers.get('election')?.ms ?? 0);
    this.timeoutMs = Math.max(300, cluster.timing.timeoutMs, ...timers);
    this.#blamed = cluster.calls[0];
    this.scale = this.isAdaptedTo('lateCompaction') ? (compactionLength(this) ?? 1) : 1;
  }

  isAdaptedTo(style: Style): boolean {
    return this.#styles.includes(style);
  }

  /** Most tests examine S1. */
  get s1(): NodeState {
    return this.state(1);
  }

  /** The term of S1, as scripts count it: from 0. */
  get term(): number {
    return this.s1.currentTerm - this.t(0);
  }

  /** A script's term as the node counts it, from its own first term. */
  t(term: number): number {
    return this.cluster.timing.firstTerm + term;
  }

  /** A script's terms, for a message. */
  list(terms: readonly number[]): string {
    return listOf(terms.map((term) => this.t(term)));
  }

  /** The terms of a log in which each of these entries is repeated `scale` times. */
  scaled(terms: readonly number[]): number[] {
    return terms.flatMap((term) => Array<number>(this.scale).fill(term));
  }

  state(id: number): NodeState {
    return this.cluster.server(id).state;
  }

  applied(id: number): number {
    return this.cluster.server(id).lastApplied;
  }

  /** Fails the test unless the condition holds. With the consequence `null`, the message names it. */
  expect(
    condition: unknown,
    en: string,
    zh: string,
    at?: At,
    consequence: Consequence | null = this.#definition.consequence ?? null,
  ): void {
    if (!condition)
      this.cluster.fail(
        this.#problem([en, zh], consequence ? CONSEQUENCES[consequence] : undefined),
        this.#blameOf(at),
      );
  }

  /** Adds the note of a check, about a field that the last call should have set. */
  note(found: Problem, field: Field): void {
    this.cluster.note(found, this.#blameOf(field));
  }

  /** Runs steps that must lead to progress. If they return `false`, the failure says what stopped or repeated in `group`. */
  expectProgress(steps: () => boolean, text: () => Pair, group = this.ids): void {
    const since = this.cluster.calls.length;
    if (!steps()) failStalled(this.cluster, this.#problem(text()), { since, group, blame: this.#blameOf(undefined) });
  }

  /** Adds a note unless the condition holds, which it returns. The message says what the paper does, and the cost. */
  noteUnless(condition: unknown, en: string, zh: string, at?: At): boolean {
    if (!condition) this.cluster.note(this.#problem([en, zh]), this.#blameOf(at));
    return Boolean(condition);
  }

  /** Runs steps on a new cluster, which leaves this run as it is. `undefined` if they fail. */
  onSeparateCluster<T>(
    steps: (script: RuleTestScript) => T,
    { seed, styles = this.#styles }: { seed?: number; styles?: readonly Style[] } = {},
  ): T | undefined {
    return this.cluster.onSeparateCluster(
      (cluster) => steps(new RuleTestScript(cluster, this.#definition, styles)),
      seed,
    );
  }

  /** Runs the whole test on a new cluster, adapted to one more style. Returns its script as it ended. */
  rehearse(style: Style): RuleTestScript | undefined {
    let last: RuleTestScript | undefined;
    const steps = (script: RuleTestScript) => {
      last = script;
      this.#definition.run(script);
    };
    this.onSeparateCluster(steps, { styles: [...this.#styles, style] });
    return last;
  }

  /** Runs steps in which the script knows the cause of a problem with one of `codes` better than the check that finds it. */
  explain(codes: Code[], steps: () => void): void {
    try {
      steps();
    } catch (error) {
      if (!(error instanceof ProblemError) || !codes.includes(error.problem.code as Code)) throw error;
      throw new ProblemError({ ...error.problem, ...this.#advice() }, error.lines, error.blame);
    }
  }

  /** Lets deferred work happen, and delivers nothing. */
  wait(until: () => unknown = () => false, ms = this.#deferMs()): boolean {
    return Boolean(until()) || this.cluster.wait(ms, { until: () => Boolean(until()) });
  }

  /** Waits for work that the last message must cause. A clock that has stopped runs on when that message comes again. */
  settle(until: () => unknown): boolean {
    for (let round = 0; !this.wait(until); round++) {
      if (this.hasElectionTimer || round === 10 || !this.#blamed?.packet) return false;
      this.deliver(this.#blamed.packet);
    }
    return true;
  }

  /** Gives a node that polls the time to act on the last message. */
  pause(): void {
    if (!this.hasElectionTimer) this.cluster.wait(this.cluster.timing.graceMs / 4);
  }

  /** Delivers the messages among `group`, in order, until `until` holds. Other messages stay in flight. */
  exchange(group: number[], until: () => unknown, ms = 20 * this.timeoutMs): boolean {
    const endMs = this.cluster.now + ms;
    while (!this.wait(until, LATENCY_MS)) {
      if (this.cluster.now >= endMs) return false;
      for (const packet of this.cluster.inFlight()) {
        if (!group.includes(packet.from) || !group.includes(packet.to)) continue;
        this.deliver(packet);
        if (until()) return true;
      }
    }
    return true;
  }

  deliver(...packets: Packet[]): void {
    for (const packet of packets) this.#blame(this.cluster.deliver(packet));
  }

  /** Delivers a made-up message. */
  tell(from: number, to: number, message: Message): Call {
    this.cluster.wait(LATENCY_MS);
    this.#blamed = this.cluster.inject(from, to, inTermsOf(this.cluster.timing, message));
    return this.#blamed;
  }

  /** Delivers a made-up request, and takes the reply off the network. */
  ask(from: number, to: number, request: Message): Answer {
    const term = this.t(request.term);
    let call = this.tell(from, to, request);
    const repeat = () => {
      this.cluster.drop({ from: to, to: from });
      call = this.tell(from, to, request);
    };
    // A follower that has just heard from a leader may disregard a RequestVote for a while (dissertation §4.2.3).
    const isDisregarded = ({ before, after }: Call) =>
      after.currentTerm < term && before.currentTerm > this.t(0) && after.role === 'follower';
    for (let tries = this.hasElectionTimer ? 1 : 8; tries > 0 && isDisregarded(call); tries--) {
      this.cluster.wait(this.timeoutMs);
      repeat();
    }
    const isNewTerm = request.type !== 'RequestVote' && call.before.currentTerm < term;
    if (isNewTerm && !call.sent.some(accepts) && skipsNewTerm(this, call.before.role)) {
      this.cluster.note(problem('newTermSkipped', { server: to, type: request.type }, 'note'), { call: call.number });
      repeat();
    }
    const type = `${request.type}Reply` as Message['type'];
    const replies = () =>
      this.cluster.inFlight({ from: to, to: from, type }).filter(({ id }) => id > (call.packet?.id ?? 0));
    this.wait(() => replies().length > 0);
    const reply = replies().find(accepts) ?? replies()[0];
    this.cluster.drop({ from: to, to: from, type });
    const { currentTerm } = this.state(to);
    // The checks see only a reply that is sent at once.
    if (request.type === 'AppendEntries' && reply && accepts(reply) && currentTerm < term) {
      const values = {
        server: to,
        from,
        type: request.type,
        term,
        currentTerm,
        role: call.before.role,
        accepted: true,
      };
      this.cluster.fail(problem('higherTermIgnored', values), reply.origin);
    }
    const replied = reply?.message.term ?? currentTerm;
    const en = `S${to} is in term ${currentTerm}, but its ${type} has term ${replied}.`;
    const zh = `S${to} 的任期是 ${currentTerm}，它的 ${type} 却带着任期 ${replied}。`;
    const hint = textOf([
      'Every reply carries currentTerm, on every path. Read it after you have adopted any higher term.',
      '每个分支发出的响应都要携带 currentTerm，并且要在更新任期之后再读取它。',
    ]);
    const unpaired: Pair = [
      `${en} The term is all that pairs a reply with its request, so the receiver ignores it or takes it for an earlier one.`,
      `${zh}响应只能靠任期与请求对应，所以接收方会忽略它，或者把它当成更早请求的响应。`,
    ];
    if (replied !== currentTerm && replied !== term)
      this.cluster.fail({ ...this.#problem(unpaired), hint }, this.#blameOf(reply));
    this.noteUnless(
      replied === currentTerm,
      `${en} In Figure 2, a reply has its sender's term. The outdated server now learns of the new term later.`,
      `${zh}Figure 2 中响应携带发送方的任期。现在，过期的节点要更晚才能得知新任期。`,
      reply,
    );
    return { reply, accepted: reply !== undefined && accepts(reply), call };
  }

  /**
   * Whether a request to S1 restarted its election timer. A deadline that the node keeps itself is compared in two other runs,
   * which `prepare` and then do and do not send the request. Without `prepare`, it is then unknown.
   */
  restartedTimer({ call }: Answer, prepare?: (script: RuleTestScript) => unknown): boolean | undefined {
    const { calls } = this.cluster;
    if (this.hasElectionTimer)
      return this.wait(() =>
        calls.slice(call.number).some((each) => each.server === 1 && each.effects.some(setsElectionTimer)),
      );
    if (!prepare || !call.packet) return undefined;
    const { from, message } = call.packet;
    const electionMs = (isSent: boolean, seed: number) =>
      this.onSeparateCluster(
        (script) => {
          prepare(script);
          script.cluster.wait(script.cluster.timing.graceMs * 0.9);
          if (isSent) script.cluster.inject(from, 1, message);
          script.timeout(1);
          return Math.round(script.cluster.server(1).now);
        },
        { seed },
      );
    // A new deadline can fall on the same tick as the old one. In a loop that sleeps for a whole timeout, it mostly does.
    for (let seed = 1; seed <= 30; seed++) if (electionMs(true, seed) !== electionMs(false, seed)) return true;
    return false;
  }

  /** Gives a follower entries with these terms. They come from the last server, or from S1 if that is the follower. */
  fill(id: number, terms: number[], leaderCommit = 0, term = terms.at(-1) ?? 1): void {
    fill(this, id, terms, leaderCommit, term);
  }

  /** Whether a server's log is the one that `appendEntries` makes from these terms, apart from what is compacted. */
  stores(id: number, terms: number[]): boolean {
    const { log, snapshot, lastIndex } = this.state(id);
    const entries = entriesOf(terms).map(({ term, command }) => ({ term: this.t(term), command }));
    return lastIndex === terms.length && sameEntries(log, entries.slice(snapshot.index));
  }

  /** The terms of a server's entries, for a message. */
  terms(id: number): string {
    return listOf(this.state(id).log.map((entry) => entry.term));
  }

  /** The index of a command in a server's log, or 0. */
  indexOf(id: number, command: string): number {
    const { log, snapshot } = this.state(id);
    const at = log.findIndex((entry) => entry.command === command);
    return at < 0 ? 0 : snapshot.index + at + 1;
  }

  /** Makes a server time out, and returns its term then. */
  timeout(id: number): number {
    this.cluster.wait(LATENCY_MS);
    if (this.hasElectionTimer) this.#blame(this.cluster.fire(id, 'election'));
    else {
      const call = this.cluster.act({ type: 'timeout', server: id });
      this.#blame(call ?? this.cluster.calls.findLast(({ server }) => server === id));
      const { role, currentTerm } = this.state(id);
      this.expect(
        call || role === 'leader',
        `S${id}, a ${role} in term ${currentTerm}, heard from no leader for ${MAX_TIMEOUT_MS / 1_000} seconds, but started no election in a new term.`,
        `S${id}（任期 ${currentTerm}）${MAX_TIMEOUT_MS / 1_000} 秒没有收到 Leader 的消息，却没有进入新任期发起选举。`,
        undefined,
        'noLeader',
      );
    }
    return this.state(id).currentTerm - this.t(0);
  }

  /** Makes a server time out until it wins with the votes of `voters`, who get nothing else. `false` if it cannot. */
  campaign(id: number, voters: number[]): boolean {
    const leads = () => this.state(id).role === 'leader';
    for (let attempt = 0; attempt < 6 && !leads(); attempt++) {
      this.cluster.drop({ from: id });
      this.timeout(id);
      this.exchange([id, ...voters], leads, this.#deferMs());
    }
    return leads();
  }

  elect(id: number, voters = this.ids.filter((other) => other !== id)): void {
    this.expectProgress(
      () => this.campaign(id, voters),
      () => [
        `S${id} did not become leader, although it could reach a majority and no other server timed out.`,
        `S${id} 能与多数派通信，期间也没有其他节点超时，它却没有成为 Leader。`,
      ],
      [id, ...voters],
    );
  }

  /** Proposes a command, and returns its index in the server's log, or 0. */
  propose(id: number, command: string): number {
    this.#blame(this.cluster.act({ type: 'propose', server: id, command }));
    this.wait(() => this.indexOf(id, command));
    return this.indexOf(id, command);
  }

  /** Lets a leader replicate up to `index` to one follower, and returns the replies that are then in flight. */
  replicate(leader: number, follower: number, index: number): Packet[] {
    const entry = (id: number) => this.state(id).log[index - this.state(id).snapshot.index - 1];
    this.exchange([leader, follower], () => entry(follower)?.term === entry(leader)?.term);
    const since = this.#blamed?.packet?.id ?? 0;
    const replies = () => this.cluster.inFlight({ from: follower, to: leader });
    this.wait(() => replies().some(({ id }) => id > since));
    return replies();
  }

  /** Proposes a command to the leader, and expects every server of `group` to apply it. */
  commit(leader: number, command: string, group = this.ids): void {
    const index = this.propose(leader, command);
    const behind = () => group.find((id) => index === 0 || this.applied(id) < index);
    // A log that lacks the entry is the cause, if there is one.
    const lacks = (id: number) => !holds(this.state(id), index, this.state(leader).currentTerm);
    const text = (): Pair => {
      if (index === 0)
        return [
          `S${leader} did not append the command "${command}".`,
          `S${leader} 没有把命令 "${command}" 追加到日志。`,
        ];
      const id = group.find((each) => lacks(each) && this.applied(each) < index) ?? behind();
      return [
        `S${id} never applied entry ${index}, although no more messages were lost.`,
        `此后没有再丢消息，S${id} 却始终没有应用条目 ${index}。`,
      ];
    };
    this.expectProgress(() => this.exchange(group, () => !behind()), text, group);
  }

  /** Commits enough commands that a node compacts its log after one more. Most nodes need none. */
  pad(leader: number, group = this.ids): void {
    for (let i = 1; i < this.scale; i++) this.commit(leader, `p${this.state(leader).lastIndex + 1}`, group);
  }

  /** Asks a server to compact up to `keep` entries before its last applied one. Returns whether it did. */
  offerCompaction(id: number, keep = 0): boolean {
    const index = this.applied(id) - keep;
    for (let offers = this.isAdaptedTo('lateCompaction') ? OFFERS : 1; offers > 0; offers--) {
      this.#blame(this.cluster.act({ type: 'compact', server: id, keep }));
      if (this.wait(() => this.state(id).snapshot.index >= index)) return true;
    }
    const snapshot = this.state(id).snapshot.index;
    this.expect(
      compactsAtAll(this),
      `After onCompact(${index}, data), snapshot.index of S${id} is ${snapshot}. It does not compact a long log either.`,
      `调用 onCompact(${index}, data) 之后，S${id} 的 snapshot.index 是 ${snapshot}。即使日志很长，它也不会压缩。`,
      'snapshot',
      'endlessLog',
    );
    this.note(problem('compactionSkipped', { server: id, index, snapshot }, 'note'), 'snapshot');
    return false;
  }

  /** For a test that cannot go on without the snapshot. */
  compact(id: number, keep = 0): void {
    if (!this.offerCompaction(id, keep)) this.cluster.end('lateCompaction');
  }

  restart(id: number): void {
    this.cluster.act({ type: 'crash', server: id });
    this.cluster.wait(LATENCY_MS);
    this.#blame(this.cluster.act({ type: 'restart', server: id }));
  }

  /** Work can be deferred only to a timer, so a node with a long one gets that long. */
  #deferMs(): number {
    if (!this.hasElectionTimer) return Math.max(DEFER_MS, this.cluster.timing.graceMs);
    const timers = this.ids.flatMap((id) => [...this.cluster.server(id).timers]);
    return Math.max(
      DEFER_MS,
      ...timers.map(([name, { ms }]) =>
        name === 'election' || name === 'heartbeat' ? 0 : Math.min(ms, MAX_TIMEOUT_MS),
      ),
    );
  }

  #problem(text: Pair, consequence?: Pair): Problem {
    return { code: this.#definition.id, values: {}, text: textOf(text, consequence), ...this.#advice() };
  }

  #blameOf(at: At): Blame | null {
    if (typeof at === 'object' || !this.#blamed) return typeof at === 'object' ? at.origin : null;
    const { number: call, server, effects } = this.#blamed;
    if (at === 'timer') return { call, effect: effects.findLastIndex(setsElectionTimer) };
    if (at === undefined) return { call };
    const field = typeof at === 'number' ? 'log' : at;
    // A node may have left the write to a timer.
    const write = this.cluster.calls
      .slice(call)
      .findLast((each) => each.server === server && each.before[field] !== each.after[field]);
    return { call: write?.number ?? call, field, ...(typeof at === 'number' && { index: at }) };
  }

  #advice(): Pick<Problem, 'hint' | 'rule' | 'lesson'> {
    const { rule, lesson, hint } = this.#definition;
    return { hint: { en: hint[0], zh: hint[1] }, rule, lesson };
  }

  #blame(call: Call | undefined): void {
    this.#blamed = call ?? this.#blamed;
  }
}

const sameEntries = (a: readonly Entry[], b: readonly Entry[]): boolean =>
  a.length === b.length && a.every(({ term, command }, at) => term === b[at]?.term && command === b[at]?.command);

const setsElectionTimer = (effect: Effect): boolean => effect.type === 'setTimer' && effect.name === 'election';
