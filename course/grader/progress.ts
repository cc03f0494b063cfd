// What a cluster must achieve when nothing fails.

import { problem } from './problems.js';
import type { NodeHost } from './simulation/host.js';
import { entryAt } from './simulation/log.js';
import type { World } from './simulation/world.js';
import { failStalled } from './symptoms/observations.js';

const PATIENCE_MS = 20_000;
const seconds = PATIENCE_MS / 1_000;

/** The leader, if all others follow it. So does a candidate of its term that has heard from it for long without a new election. */
function agreedLeader(world: World): NodeHost | undefined {
  const leader = world.leader();
  if (!leader) return undefined;
  const term = leader.state.currentTerm;
  const follows = ({ id, state, heard }: NodeHost) =>
    id === leader.id ||
    (state.currentTerm === term &&
      (state.role === 'follower' || (heard.term === term && world.now >= heard.sinceMs + PATIENCE_MS / 4)));
  return world.hosts.every(follows) ? leader : undefined;
}

/** `since` is the number of the first call without faults. */
function awaitLeader(world: World, endMs: number, since = 0): NodeHost {
  if (world.now < endMs && world.runTo(endMs, () => agreedLeader(world) !== undefined))
    return world.leader() as NodeHost;
  const calls = world.calls.slice(since);
  const leaders = calls.filter(({ before, after }) => after.role === 'leader' && before.role !== 'leader').length;
  const timeouts = calls.filter(({ timer, before, after }) => timer !== null && after.currentTerm > before.currentTerm);
  const startedBy = (id: number) => timeouts.filter(({ server }) => server === id);
  const most = world.hosts.map(({ id }) => startedBy(id)).reduce((a, b) => (b.length > a.length ? b : a));
  const last = most.at(-1);
  if (leaders > 2 && last)
    failStalled(world, problem('leadersChange', { server: last.server, seconds, leaders, elections: most.length }), {
      since,
      blame: { call: last.number },
    });
  const term = Math.max(...world.hosts.map(({ state }) => state.currentTerm));
  return failStalled(world, problem('noLeader', { seconds, term }), { since });
}

/** Proposes a command and waits until every server has applied it. Returns `false` if `isDeposed` holds first. */
function replicate(world: World, leader: NodeHost, command: string, endMs: number, isDeposed: () => boolean): boolean {
  const since = world.calls.length;
  world.act({ type: 'propose', server: leader.id, command });
  const lags = (host: NodeHost) => !String(host.machine[host.lastApplied]).endsWith(command);
  if (world.runTo(endMs, () => isDeposed() || !world.hosts.some(lags))) return !isDeposed();
  const { snapshot, log, commitIndex, lastIndex } = leader.state;
  const index = snapshot.index + 1 + log.findIndex((entry) => entry.command === command);
  const stallAt = (server: number) => ({
    since,
    blame: { call: world.calls.findLastIndex((call) => call.server === server) },
  });
  if (index === snapshot.index || commitIndex < index)
    failStalled(
      world,
      problem('notCommitted', { server: leader.id, seconds, command, commitIndex, last: lastIndex }),
      stallAt(leader.id),
    );
  const { id: server, state, lastApplied } = world.hosts.find(lags) as NodeHost;
  if (state.snapshot.index < index && entryAt(state, index)?.command !== command)
    failStalled(
      world,
      problem('notReplicated', { server, seconds, leader: leader.id, index, last: state.lastIndex }),
      stallAt(leader.id),
    );
  return failStalled(
    world,
    problem('notApplied', { server, seconds, index, commitIndex: state.commitIndex, lastApplied }),
    stallAt(server),
  );
}

/** Ends all faults. The cluster must then elect a leader and, from stage 2, apply a new command everywhere. */
export function recover(world: World, patienceMs = PATIENCE_MS): void {
  world.faultsEndedMs = Math.round(world.now);
  world.act({ type: 'heal' });
  for (const host of world.hosts) {
    host.crashesAfter = null;
    world.act({ type: 'restart', server: host.id });
  }
  const endMs = world.now + patienceMs;
  const since = world.calls.length;
  // A leader that loses its term may lose the command too, so the next one gets another.
  for (let attempt = 1; ; attempt++) {
    const leader = awaitLeader(world, endMs, since);
    const { currentTerm } = leader.state;
    const isDeposed = () => leader.state.role !== 'leader' || leader.state.currentTerm !== currentTerm;
    if (world.stage < 2 || replicate(world, leader, `last${attempt}`, endMs, isDeposed)) return;
  }
}

/** The trial without faults: one leader is elected and stays, and each command is applied everywhere. */
export function stayCalm(world: World): void {
  let leader: NodeHost;
  let term: number;
  const rival = () =>
    world.hosts.find((host) => host.state.currentTerm > term || (host === leader && host.state.role !== 'leader'));
  const isDeposed = () => rival() !== undefined;
  // An election can start just before the first heartbeat arrives.
  do {
    leader = awaitLeader(world, PATIENCE_MS);
    term = leader.state.currentTerm;
  } while (world.runTo(world.now + 100, isDeposed));
  for (let round = 1; round <= 6 && !world.runTo(world.now + 500, isDeposed); round++) {
    if (world.stage < 2) continue;
    world.act({ type: 'propose', server: (leader.id % world.servers) + 1, command: `y${round}` });
    if (!replicate(world, leader, `x${round}`, world.now + PATIENCE_MS, isDeposed)) break;
    world.act({ type: 'compact', server: (round % world.servers) + 1, keep: round % 2 });
  }
  const server = rival()?.id;
  if (server)
    failStalled(world, problem('leaderDeposed', { server, leader: leader.id, term }), {
      since: world.calls.length - 1,
    });
}
