// Chooses the faults of a random trial. It watches the cluster, so that faults fall right after an election, a vote or a commit.

import type { Action, Call, Stage, Target, Trial } from '../types.js';
import type { Flight } from './network.js';
import { randomOf } from './random.js';
import type { World } from './world.js';

const FAULTS_MS = 4_000;

/** Without actions: `attack` adds them. The seed alone decides the size of the cluster, so a seed can be run again. */
export function randomTrial(stage: Stage, seed: number): Trial {
  const servers = [4, 3, 5, 3, 5][seed % 5] as number;
  return { test: 'random', stage, servers, seed, actions: [], endMs: FAULTS_MS };
}

const MOMENTS: ((call: Call) => boolean)[] = [
  ({ before, after }) => after.role === 'leader' && before.role !== 'leader',
  ({ before, after }) => after.role === 'candidate' && after.currentTerm > before.currentTerm,
  ({ before, after }) => after.role === 'follower' && after.votedFor !== null && before.votedFor !== after.votedFor,
  ({ after, sent }) => after.role === 'leader' && sent.length > 0,
  ({ before, after }) => after.role === 'leader' && after.commitIndex > before.commitIndex,
  ({ before, after }) => after.role === 'follower' && after.log !== before.log,
  ({ sent }) =>
    sent.some(({ message }) => message.type === 'InstallSnapshot' || ('success' in message && !message.success)),
];

/** Runs the trial's time of faults, and appends each action to it, so that the trial replays the run. */
export function attack(world: World, trial: Trial): void {
  const { stage, servers, endMs } = trial;
  const random = randomOf(trial.seed);
  const below = (count: number) => Math.floor(random() * count);
  const pick = <T>(items: readonly T[]) => items[below(items.length)] as T;
  const any = () => 1 + below(servers);
  const last = () => world.calls.at(-1) as Call;
  const victim = (): Target => pick<Target>(['leader', last().server, any()]);
  const later = () => 1 + below(pick([30, 300, 1_000]));
  let commands = 0;

  const act = (action: Action) => {
    const count = world.performed.length;
    trial.actions.push({ ...action, atMs: world.now });
    world.act(action);
    if (world.performed.length === count) trial.actions.pop();
  };
  const propose = (server: Target) => {
    for (let count = pick([1, 1, 2, 4]); count > 0; count--)
      act({ type: 'propose', server, command: `x${++commands}` });
  };
  const bounce = (server: number) => {
    act({ type: 'crash', server });
    act({ type: 'restart', server });
  };
  const until = (ms: number, holds: () => boolean) => {
    world.runTo(Math.min(world.now + ms, endMs), holds);
    world.runTo(Math.min(Math.ceil(world.now), endMs));
  };
  const commit = () => {
    until(400, () => world.leader() !== undefined);
    propose('leader');
    until(120, () => world.leader()?.state.commitIndex === world.leader()?.state.lastIndex);
  };
  const restart = (chance: number) => {
    for (const { id, isUp } of world.hosts) if (!isUp && random() < chance) act({ type: 'restart', server: id });
  };
  /** Faults alone would let little be committed. */
  const calmDown = () => {
    act({ type: 'heal' });
    restart(1);
    until(below(60), () => false);
    if (stage >= 2) commit();
  };
  /** A server misses entries, or keeps some that conflict, and returns after the leader has compacted them. */
  const leaveBehind = () => {
    calmDown();
    const server = any();
    act(
      pick<Action>([
        { type: 'partition', servers: [server] },
        { type: 'hold', from: server },
        { type: 'hold', to: server },
      ]),
    );
    propose(server);
    if (server === world.leader()?.id) until(400, () => world.leader()?.id !== server);
    commit();
    act({ type: 'compact', server: 'leader', keep: pick([0, 0, 1]) });
    if (random() < 0.5) until(below(120), () => false);
    act({ type: 'heal' });
    const isSnapshot = ({ packet }: Flight) => packet.message.type === 'InstallSnapshot';
    until(100, () => world.network.flights.some(isSnapshot));
    if (random() < 0.5) pick([duplicate, () => act({ type: 'delay', afterMs: later() })])();
  };
  const duplicate = () => world.network.flights.length < 30 && act({ type: 'duplicate', afterMs: later() });
  const moves: [weight: number, stage: Stage, move: () => void][] = [
    [2, 1, calmDown],
    [2, 4, leaveBehind],
    [4, 2, () => propose('leader')],
    // A leader that was cut off still takes commands.
    [3, 2, () => propose(pick(world.hosts.filter(({ id, state }) => state.role === 'leader' || id === servers)).id)],
    [4, 1, () => act({ type: 'timeout', server: any() })],
    [1, 1, () => [any(), any()].map((server) => act({ type: 'timeout', server }))],
    [2, 1, () => act({ type: 'partition', servers: ['leader'] })],
    [2, 1, () => act({ type: 'partition', servers: [victim(), any()] })],
    [1, 1, () => act({ type: 'cut', from: victim(), to: any() })],
    [2, 1, () => act({ type: 'hold', ...pick([{ from: victim() }, { to: victim() }, { from: any(), to: any() }]) })],
    [1, 1, () => act({ type: 'release' })],
    [3, 1, () => act({ type: 'heal' })],
    [2, 1, duplicate],
    [2, 1, () => act({ type: 'delay', afterMs: later() })],
    [1, 1, () => act({ type: 'drop' })],
    [1, 3, () => act({ type: 'crash', server: victim() })],
    [2, 3, () => act({ type: 'crash', server: victim(), afterEffects: below(4) })],
    [2, 3, () => bounce(pick([last().server, any()]))],
    [4, 4, () => act({ type: 'compact', server: victim(), keep: pick([0, 0, 1, 2]) })],
  ];
  // Each trial leaves some faults out and favours others, which reaches states that an even mix does not.
  const urn = moves.flatMap(([weight, from, move], i) =>
    Array<() => void>(stage < from ? 0 : weight * pick(i < 5 ? [1, 2] : [0, 1, 1, 3])).fill(move),
  );
  const pace = pick([30, 100, 250]);

  until(1_000, () => world.hosts.some(({ state }) => state.role !== 'follower'));
  while (world.now < endMs) {
    pick(urn)();
    // A storm must be the node's own doing.
    if (world.network.flights.length > 100) act({ type: 'heal' });
    restart(0.4);
    const moment = pick(MOMENTS.slice(0, stage < 2 ? 4 : undefined));
    const calls = world.calls.length;
    if (random() < 0.5) until(below(pace), () => false);
    else until(2 * pace, () => world.calls.length > calls && moment(last()));
  }
}
