// Turns statements into the script of a scenario.
//
// A script cannot say "the leader" or "unless that fails". So the compiler runs the steps that it has so far, and writes down
// what it finds. The simulation is deterministic, so the finished scenario behaves as these trial runs did.

import type { Failure } from '../engine/error.js';
import type { Action, ClusterConfig, Condition, RuleName, Scenario, ScriptStep } from '../engine.js';
import { MAX_SERVERS } from '../engine.js';
import { inLine, type Server } from './line.js';
import type { Request, Script, Statement } from './parse.js';
import { textError } from './reasons.js';

/** How a trial run ended. */
export interface Trial {
  /** The step that could not be carried out, from 0, and why. */
  failure?: { step: number; problem: Failure };
  /** The active leader with the highest term. */
  leader?: number;
  /** The highest term of a leader, even a paused one; 0 if there is none. */
  term: number;
}

export type Simulate = (scenario: Scenario) => Promise<Trial>;

const DEFAULT_SERVERS = 5;
const LATENCY_MS = 20;
const ROUND_TRIP_MS = 2 * LATENCY_MS;
const HEARTBEAT_MS = 100;
const CLIENT_TIMEOUT_MS = 400;
/** The time before an action, and between two captions, so that each is a moment of its own. */
const GAP_MS = 30;
/** Long enough for a heartbeat to bring every follower the leader's commit index. */
const SETTLE_MS = HEARTBEAT_MS + LATENCY_MS + 10;
/** Long enough for the leader to find and repair a follower's log. */
const CATCH_UP_MS = SETTLE_MS + 3 * ROUND_TRIP_MS;
const END_MS = 100;
const TIMEOUTS_MS: [number, number] = [1_000, 2_000];
/** For a text that chooses its leaders: no timer fires between its lines. */
const LONG_TIMEOUTS_MS: [number, number] = [3_000, 6_000];
/** How many split votes `wait for leader` sits through. */
const MAX_ELECTIONS = 5;

export async function compile(script: Script, simulate: Simulate): Promise<Scenario> {
  return new Compiler(script, simulate).run();
}

/** The rules that are set before the first action. */
function initialRules({ statements }: Script): Extract<Statement, { type: 'rule' }>[] {
  const firstAction = statements.findIndex(({ type }) => type !== 'rule' && type !== 'caption');
  return statements.slice(0, firstAction < 0 ? undefined : firstAction).filter((one) => one.type === 'rule');
}

/** The scenario without its script. */
function outline(script: Script): Scenario {
  const { settings, statements } = script;
  const { servers = DEFAULT_SERVERS, seed = 1, compare, title } = settings;
  const has = (type: Statement['type']) => statements.some((one) => one.type === type);
  const choosesLeaders = (has('elect') || has('timeout')) && !has('waitForLeader');
  const timeouts = settings.timeouts ?? (choosesLeaders ? LONG_TIMEOUTS_MS : TIMEOUTS_MS);

  let total = servers;
  for (const one of statements) if (one.type === 'add' && one.server === total + 1 && total < MAX_SERVERS) total++;

  const initial = initialRules(script);
  const rule = typeof compare === 'string' ? compare : initial[0]?.rule;
  const rules: Partial<Record<RuleName, boolean>> = { preVote: false, checkQuorum: false };
  if (rule) rules[rule] = true;
  for (const one of initial) rules[one.rule] = one.on;
  // PreVote protects a leader only if its followers refuse to vote.
  rules.voteStickiness ??= rules.preVote === true || (rule === 'preVote' && compare !== undefined);
  if (rule && settings.rule !== undefined) rules[rule] = settings.rule === 'on';

  const cluster: ClusterConfig = {
    servers,
    spares: total - servers,
    seed,
    rules,
    options: { electionTimeoutMs: timeouts, heartbeatMs: Math.min(HEARTBEAT_MS, Math.floor(timeouts[0] / 3)) },
    network: { latencyMs: [LATENCY_MS, LATENCY_MS] },
    clients: { timeoutMs: CLIENT_TIMEOUT_MS },
  };
  return {
    version: 3,
    id: 'inline',
    title: title === undefined ? { en: `${servers} servers`, zh: `${servers} 个节点` } : { en: title },
    ...(rule && { rule }),
    cluster,
    script: [],
  };
}

const range = (count: number): number[] => Array.from({ length: Math.min(count, MAX_SERVERS) }, (_, i) => i + 1);

class Compiler {
  readonly #statements: Statement[];
  readonly #simulate: Simulate;
  readonly #outline: Scenario;
  readonly #all: number[];
  readonly #timeouts: [number, number];
  readonly #steps: ScriptStep[] = [];
  /** The line that each step came from. */
  readonly #lines: number[] = [];
  #line = 1;
  #voters: number[];
  #isPartitioned = false;

  constructor(script: Script, simulate: Simulate) {
    const initial = new Set<Statement>(initialRules(script));
    this.#statements = script.statements.filter((one) => !initial.has(one));
    this.#simulate = simulate;
    this.#outline = outline(script);
    const { servers, spares = 0, options } = this.#outline.cluster;
    this.#all = range(servers + spares);
    this.#voters = range(servers);
    this.#timeouts = options?.electionTimeoutMs ?? TIMEOUTS_MS;
  }

  async run(): Promise<Scenario> {
    for (const statement of this.#statements) {
      this.#line = statement.line;
      await this.#statement(statement);
    }
    // A text without actions shows the servers electing a leader.
    if (this.#steps.every((step) => step.caption)) await this.#awaitElection(0);
    this.#add({ afterMs: END_MS });
    await this.#try();
    return { ...this.#outline, script: this.#steps };
  }

  async #statement(statement: Statement): Promise<void> {
    switch (statement.type) {
      case 'caption':
        return this.#add({ afterMs: this.#steps.at(-1)?.caption ? GAP_MS : 0, caption: { en: statement.text } });
      case 'wait':
        return this.#add({ afterMs: statement.ms });
      case 'waitForLeader': {
        const { leader, term } = await this.#try();
        if (await this.#awaitElection(term)) return;
        if (leader === undefined || (await this.#try([{ afterMs: 2 * this.#timeouts[1] }])).leader === undefined)
          throw inLine(this.#line, textError('nobodyWins', {}));
        return;
      }
      case 'elect':
        return this.#elect(await this.#id(statement.server));
      case 'write':
      case 'read':
        return this.#request(statement);
      case 'transfer': {
        const target = await this.#id(statement.server);
        const server = await this.#id('leader');
        const steps = [this.#step({ type: 'transferLeadership', server, target }), ...this.#untilLeader(target)];
        if (!(await this.#addIfPossible(steps)))
          throw inLine(this.#line, textError('targetCannotWin', { server: target }));
        return;
      }
      case 'add':
      case 'remove':
        return this.#changeMembership(statement.type, await this.#id(statement.server));
      case 'partition':
      case 'isolate': {
        const groups: number[][] = [];
        for (const group of statement.type === 'partition' ? statement.groups : [statement.servers])
          groups.push(await this.#ids(group));
        const named = groups.flat();
        const twice = named.find((id, at) => named.indexOf(id) !== at);
        if (twice) throw inLine(this.#line, textError('namedTwice', { server: twice }), `S${twice}`);
        const rest = this.#all.filter((id) => !named.includes(id));
        if (rest.length > 0) groups.push(rest);
        if (groups.length < 2) throw inLine(this.#line, textError('oneGroup', {}));
        // The engine adds a partition to the links that are already cut.
        const heal: Action[] = statement.type === 'partition' && this.#isPartitioned ? [{ type: 'heal' }] : [];
        this.#isPartitioned = true;
        return this.#act([...heal, { type: 'partition', groups }]);
      }
      case 'cut':
        return this.#act([{ type: 'cut', a: await this.#id(statement.a), b: await this.#id(statement.b) }]);
      case 'heal':
        this.#isPartitioned = false;
        return this.#act([{ type: 'heal' }], CATCH_UP_MS);
      case 'rule':
        return this.#act([{ type: 'setRule', rule: statement.rule, on: statement.on }]);
      default: {
        const { type } = statement;
        const actions = (await this.#ids(statement.servers)).map((server) => ({ type, server }));
        return this.#act(actions, type === 'timeout' || type === 'restart' || type === 'resume' ? CATCH_UP_MS : 0);
      }
    }
  }

  async #elect(server: number): Promise<void> {
    const timeout = this.#step({ type: 'timeout', server });
    const attempts: ScriptStep[][] = [
      [timeout],
      // A server whose term is behind learns the current one from its first attempt.
      [timeout, { ...timeout, afterMs: ROUND_TRIP_MS + GAP_MS }],
      // With vote-stickiness, followers refuse to vote until they have missed the leader for an election timeout.
      [{ ...timeout, afterMs: this.#timeouts[0] + LATENCY_MS }],
    ];
    for (const attempt of attempts) if (await this.#addIfPossible([...attempt, ...this.#untilLeader(server)])) return;
    // The engine has a better reason if the server is crashed or paused.
    this.#add(timeout);
    await this.#try();
    throw inLine(this.#line, textError('cannotWin', { server }), `S${server}`);
  }

  #untilLeader(server: number): ScriptStep[] {
    return [{ when: { type: 'leader', server }, withinMs: CATCH_UP_MS }, { afterMs: ROUND_TRIP_MS + SETTLE_MS }];
  }

  /** Waits for a leader of a later term, if one is elected. */
  async #awaitElection(term: number): Promise<boolean> {
    const later = range(MAX_SERVERS).map((more): Condition => ({ type: 'leader', term: term + more }));
    const when: Condition = term === 0 ? { type: 'leader' } : { type: 'any', conditions: later };
    return this.#addIfPossible([
      { when, withinMs: MAX_ELECTIONS * this.#timeouts[1] },
      { afterMs: ROUND_TRIP_MS + SETTLE_MS },
    ]);
  }

  async #request({ type, key, value, client, server: named, isLocal, waits }: Request): Promise<void> {
    const server = named === undefined ? await this.#leader() : await this.#id(named);
    const request = { client, key, ...(server !== undefined && { server }) };
    this.#add(
      this.#step(
        type === 'write'
          ? { type: 'clientWrite', ...request, value }
          : { type: 'clientRead', ...request, ...(isLocal && { mode: 'local' }) },
      ),
    );
    if (!waits) return;
    this.#add({ when: { type: 'not', condition: { type: 'operation', client, outcome: 'pending' } } });
    if (type === 'write') this.#add({ afterMs: SETTLE_MS });
  }

  async #changeMembership(change: 'add' | 'remove', id: number): Promise<void> {
    const isVoter = this.#voters.includes(id);
    if (isVoter === (change === 'add'))
      throw inLine(this.#line, textError(isVoter ? 'alreadyMember' : 'notMember', { server: id }), `S${id}`);
    const voters = this.#all.filter((one) => (one === id ? !isVoter : this.#voters.includes(one)));
    const type = 'changeMembership';
    const server = await this.#id('leader');
    const steps: ScriptStep[] = isVoter
      ? [this.#step({ type, server, remove: id })]
      : [this.#step({ type, server, addLearner: id }), { afterMs: CATCH_UP_MS, do: { type, server, addVoter: id } }];
    steps.push({ when: { type: 'config', server, voters }, withinMs: CATCH_UP_MS }, { afterMs: CATCH_UP_MS });
    if (!(await this.#addIfPossible(steps)))
      throw inLine(this.#line, textError(change === 'add' ? 'cannotAdd' : 'cannotRemove', { server: id }), `S${id}`);
    this.#voters = voters;
  }

  /** The leader at this point. Without one, waits for an election if one can succeed. */
  async #leader(): Promise<number | undefined> {
    const { leader, term } = await this.#try();
    return leader ?? ((await this.#awaitElection(term)) ? (await this.#try()).leader : undefined);
  }

  async #id(server: Server): Promise<number> {
    const id = server === 'leader' ? await this.#leader() : server;
    if (id === undefined) throw inLine(this.#line, textError('nobodyWins', {}), 'leader');
    if (this.#all.includes(id)) return id;
    throw inLine(this.#line, textError('notInCluster', { server: id, count: this.#all.length }), `S${id}`);
  }

  async #ids(servers: Server[]): Promise<number[]> {
    const ids = [];
    for (const server of servers) ids.push(await this.#id(server));
    return ids;
  }

  #step(action: Action): ScriptStep {
    return { afterMs: GAP_MS, do: action };
  }

  /** Adds actions that happen at the same time, and the time that their effects take. */
  #act(actions: Action[], settleMs = 0): void {
    this.#add(...actions.map((action, at) => (at === 0 ? this.#step(action) : { do: action })));
    if (settleMs > 0) this.#add({ afterMs: settleMs });
  }

  #add(...steps: ScriptStep[]): void {
    this.#steps.push(...steps);
    this.#lines.push(...steps.map(() => this.#line));
  }

  async #addIfPossible(steps: ScriptStep[]): Promise<boolean> {
    const { failure } = await this.#try(steps);
    if (!failure) this.#add(...steps);
    return !failure;
  }

  /** Runs the steps so far and then `more`. A failure among the former is an error of its line. */
  async #try(more: ScriptStep[] = []): Promise<Trial> {
    const trial = await this.#simulate({ ...this.#outline, script: [...this.#steps, ...more] });
    const line = trial.failure && this.#lines[trial.failure.step];
    if (trial.failure && line) throw inLine(line, trial.failure.problem);
    return trial;
  }
}
