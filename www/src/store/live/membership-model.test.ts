// Random presses, faults and ways back, checked against a model that knows only what the user has done on each branch.

import { expect, test } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { followLink, openSandbox, play, reload, runOf, stepOf } from '../../../testing/sandbox-store.js';
import { sized } from '../../../testing/sized.js';
import { leaderOf } from '../../analysis/index.js';
import { MEMBER, STATUS } from '../../engine.js';
import { COMMANDS } from '../commands/handlers.js';
import type { Store } from '../store.js';

const FIRST_VOTERS = [1, 2, 3, 4, 5];
const ALL = [1, 2, 3, 4, 5, 6, 7, 8];
const ACTIONS = 40;
/** Enough for an election and for three changes in a row. */
const SETTLE_MS = 3_000;

type What =
  | { kind: 'add'; server: number }
  | { kind: 'voters' | 'settled'; voters: number[] }
  | { kind: 'remove'; server: number; isRefused: boolean; votes: boolean }
  | { kind: 'stop' | 'fault' | 'other' };
/** `step` is the step before it. */
type Move = What & { step: number };

/** Which servers must vote in the end, and for which the timing decides. */
function predict(moves: readonly Move[]) {
  let voters = new Set(FIRST_VOTERS);
  const named = new Set(FIRST_VOTERS);
  const [changed, leaving, open] = [new Set<number>(), new Set<number>(), new Set<number>()];
  let hasFault = false;
  const set = (id: number, votes: boolean) => {
    if (voters.has(id) !== votes || open.has(id)) changed.add(id);
    open.delete(id);
    leaving.delete(id);
    voters[votes ? 'add' : 'delete'](id);
    if (votes) named.add(id);
  };
  for (const move of moves) {
    if (move.kind === 'add') set(move.server, true);
    if (move.kind === 'voters') for (const id of ALL) set(id, move.voters.includes(id));
    if (move.kind === 'stop') for (const id of changed) open.add(id);
    if (move.kind === 'fault') hasFault = true;
    if (move.kind === 'remove' && hasFault && changed.has(move.server)) open.add(move.server);
    else if (move.kind === 'remove' && !(move.isRefused && move.votes)) {
      // A refused removal of a server that is about to leave anyway changes nothing.
      if (voters.has(move.server) || !move.isRefused) set(move.server, false);
      leaving.add(move.server);
    }
    if (move.kind === 'settled') {
      voters = new Set(move.voters);
      for (const ids of [changed, leaving, open]) ids.clear();
      hasFault = false;
    }
    // Remove is a single request, which a fault can lose.
    if (hasFault) for (const id of leaving) open.add(id);
  }
  return { voters, open, named };
}

class User {
  store: Store;
  readonly log: string[] = [];
  readonly #random: Random;
  readonly #branches = new Map<number, Move[]>([[0, []]]);

  constructor(store: Store, random: Random) {
    this.store = store;
    this.#random = random;
  }

  get #header() {
    return { ...runOf(this.store).frame().header };
  }

  get #moves(): Move[] {
    return this.#branches.get(this.#header.branch) ?? [];
  }

  get #menu(): number[] {
    return this.store.liveStore.branches.list(runOf(this.store)).map(({ id }) => id);
  }

  /** A new branch has the moves of its parent up to the fork. */
  #noteBranches(): void {
    for (const { id, parent, forkStep } of runOf(this.store).branches())
      if (!this.#branches.has(id))
        this.#branches.set(id, this.#branches.get(parent ?? 0)?.filter(({ step }) => step < forkStep) ?? []);
  }

  #do(press: () => What): void {
    const { step } = this.#header;
    const move = { ...press(), step };
    if (stepOf(this.store) === step) return;
    this.#noteBranches();
    this.#moves.push(move);
    this.log.push(`${JSON.stringify(move)} on branch ${this.#header.branch}`);
  }

  #act(action: Parameters<typeof COMMANDS.act>[1], kind: 'fault' | 'other' = 'other'): void {
    this.#do(() => {
      COMMANDS.act(this.store, action);
      return { kind };
    });
  }

  add(): void {
    this.#do(() => {
      COMMANDS.addServer(this.store, undefined);
      return { kind: 'add', server: this.store.goal?.voters.at(-1) ?? 0 };
    });
  }

  changeVoters(): void {
    const chosen = ALL.filter(() => this.#random.chance(0.5));
    const voters = chosen.length < 3 ? FIRST_VOTERS : chosen;
    this.#do(() => {
      COMMANDS.membership(this.store, { voters, joint: true });
      return { kind: 'voters', voters };
    });
  }

  stop(): void {
    if (!this.store.goal) return;
    this.#do(() => {
      COMMANDS.membership(this.store, null);
      return { kind: 'stop' };
    });
  }

  remove(): void {
    const run = runOf(this.store);
    const members = run.frame().servers.filter(({ member }) => member !== 0);
    if (!leaderOf(run.frame()) || members.length <= 3) return;
    const learners = members.filter(({ member }) => member & MEMBER.learner);
    const { id: server, member } = this.#random.pick(
      learners.length > 0 && this.#random.chance(0.6) ? learners : members,
    );
    this.#do(() => {
      const since = this.#header.events;
      COMMANDS.act(this.store, { type: 'changeMembership', remove: server });
      const isRefused = run.lastEvents({ since, kinds: ['refused'] }).length > 0;
      return { kind: 'remove', server, isRefused, votes: (member & MEMBER.learner) === 0 };
    });
  }

  fault(): void {
    const server = leaderOf(runOf(this.store).frame())?.id;
    if (!server) return;
    const groups = [[server], ALL.filter((id) => id !== server)];
    this.#act(this.#random.chance(0.5) ? { type: 'crash', server } : { type: 'partition', groups }, 'fault');
  }

  write(): void {
    this.#act({ type: 'clientWrite', client: 'A', key: 'x', value: '1' });
  }

  play(): void {
    play(this.store, this.#random.pick([5, 15, 40, 100, 400]));
  }

  undo(): void {
    const [before, move] = [this.#header.branch, this.#moves.findLast(({ kind }) => kind !== 'settled')];
    COMMANDS.undo(this.store, undefined);
    this.#noteBranches();
    // A run from a link has nothing to undo.
    if (this.#header.branch === before) return;
    expect(stepOf(this.store), this.log.join('\n')).toBe(move?.step);
    expect(this.#moves, this.log.join('\n')).not.toContain(move);
  }

  rewind(): void {
    if (this.#moves.length > 0) COMMANDS.seekStep(this.store, this.#random.pick(this.#moves).step);
  }

  seek(): void {
    COMMANDS.seekStep(this.store, Math.max(0, stepOf(this.store) - this.#random.between(1, 60)));
  }

  switchBranch(): void {
    COMMANDS.branch(this.store, this.#random.pick(this.#menu));
  }

  async reload(): Promise<void> {
    this.store = await reload(this.store);
  }

  async followLink(): Promise<void> {
    // A link has only the branches of the menu, and numbers them anew.
    const kept = this.#menu.map((id) => this.#branches.get(id) ?? []);
    this.#branches.clear();
    for (const [id, moves] of kept.entries()) this.#branches.set(id, moves);
    this.store = await followLink(this.store);
  }

  /** Gives a leader its majority, and compares the members with the model. */
  settle(): void {
    COMMANDS.seekStep(this.store, this.#header.headStep);
    this.#act({ type: 'heal' });
    for (const { id, status } of runOf(this.store)
      .frame()
      .servers.map((one) => ({ ...one })))
      if (status === STATUS.crashed) this.#act({ type: 'restart', server: id });
    const { voters, learners } = play(this.store, SETTLE_MS);
    const expected = predict(this.#moves);
    const certain = (ids: Iterable<number>) => [...ids].filter((id) => !expected.open.has(id)).sort();
    const story = `${this.log.join('\n')}\non this branch: ${JSON.stringify(this.#moves)}`;
    expect(certain(voters), story).toEqual(certain(expected.voters));
    expect([...expected.named], story).toEqual(expect.arrayContaining([...voters, ...learners]));
    expect(this.store.goal, story).toBeNull();
    this.#moves.push({ kind: 'settled', voters, step: stepOf(this.store) - 1 });
  }
}

const WEIGHTS = {
  add: 4,
  changeVoters: 3,
  stop: 1,
  remove: 3,
  fault: 2,
  write: 2,
  play: 8,
  undo: 4,
  rewind: 2,
  seek: 1,
  switchBranch: 1,
  reload: 1,
  followLink: 1,
  settle: 3,
};
const CHOICES = Object.entries(WEIGHTS).flatMap(([name, weight]) =>
  Array<keyof typeof WEIGHTS>(weight).fill(name as never),
);
const SEEDS = Array.from({ length: sized({ ci: 10, full: 150 }) }, (_, i) => i + 1);

test.each(SEEDS)('seed %i: the voters are those that the branch has asked for', { tags: 'full' }, async (seed) => {
  const random = new Random(seed);
  const user = new User(await openSandbox(seed), random);
  for (let i = 0; i < ACTIONS; i++) {
    const choice = random.pick(CHOICES);
    user.log.push(choice);
    await user[choice]();
  }
  user.settle();
  expect(runOf(user.store).violations()).toEqual([]);
  user.store.dispose();
});
