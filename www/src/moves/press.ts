// Runs the commands of an author's button on the reader's cluster. Only a figure with buttons loads this module and the
// parser that it imports.

import type { Cluster } from '../engine/cluster.js';
import { STATUS } from '../engine/frame.js';
import { isMember } from '../model/configurations.js';
import type { Action, FrameServer } from '../model/index.js';
import type { Server } from '../text-form/line.js';
import { parse } from '../text-form/parse.js';
import type { Button, ButtonCommand } from '../text-form/script.js';
import { changesNothing, type UserMove } from './changes.js';
import { Connectivity, isUp } from './connectivity.js';
import { canCompact } from './offer.js';
import { attempt, settle } from './play.js';

/** As in a script, the next command follows one of these at once, without waiting for the cluster to settle. */
const FAULTS: readonly ButtonCommand['type'][] = ['crash', 'pause', 'cut', 'partition', 'isolate'];

/** For each action, whether it applies to a server in its current state. If it does not, the engine throws. */
const APPLIES_TO: Record<
  'crash' | 'restart' | 'pause' | 'resume' | 'timeout' | 'snapshot',
  (server: FrameServer) => boolean
> = {
  crash: ({ status }) => status !== STATUS.crashed,
  restart: ({ status }) => status === STATUS.crashed,
  pause: isUp,
  resume: ({ status }) => status === STATUS.paused,
  timeout: isUp,
  snapshot: canCompact,
};

/** Parses a text-form script, and returns a function for each of its buttons that presses that button. */
export const compileButtons = (text: string): ((cluster: Cluster) => UserMove[])[] =>
  (parse(text).buttons ?? []).map((button) => (cluster) => press(cluster, button));

/**
 * Runs a button's commands until one is refused, and lets the cluster settle. Returns one move for each stage of each
 * command.
 */
function press(cluster: Cluster, { label, commands }: Button): UserMove[] {
  const pressedAt = cluster.frame().header.step;
  const moves: UserMove[] = [];
  const settleAfter = (move: UserMove) => {
    if (!settle(cluster)) move.unsettledAt = cluster.frame().header.step;
  };
  let skipsSettling = false;
  for (const command of commands) {
    const stages = planStages(cluster, command);
    for (const actions of stages ?? [[]]) {
      const move: UserMove = { step: cluster.frame().header.step, actions, button: { label, pressedAt } };
      const refused = stages ? carryOut(cluster, actions) : 'noLeader';
      if (refused) move.refused = refused;
      // Skip a command that has no effect. "Nothing changed" is shown only if no command of the button has one.
      if (changesNothing(move)) continue;
      moves.push(move);
      // A caption is shown from the step after its move. If the move took no step, add one.
      if (cluster.frame().header.step === move.step) cluster.act({ type: 'note', text: label });
      skipsSettling =
        !refused && actions === stages?.at(-1) && (command.waits === false || FAULTS.includes(command.type));
      if (skipsSettling) cluster.advance(1);
      else settleAfter(move);
      if (refused) return moves;
    }
  }
  const last = moves.at(-1);
  if (last) {
    if (skipsSettling) settleAfter(last);
    return moves;
  }
  if (cluster.frame().header.step === pressedAt) cluster.act({ type: 'note', text: label });
  const idle: UserMove = { step: pressedAt, actions: [], button: { label, pressedAt } };
  settleAfter(idle);
  return [idle];
}

/**
 * Carries out the actions, and returns the first refusal if all of them were refused. A client request never counts as
 * refused here, because its answer is in the history.
 */
function carryOut(cluster: Cluster, actions: readonly Action[]): UserMove['refused'] {
  const refusals = actions.map((action) => {
    const refused = attempt(cluster, action);
    return 'client' in action ? undefined : refused;
  });
  return refusals.every(Boolean) ? refusals[0] : undefined;
}

/**
 * Turns a command into stages of actions. The cluster settles between two stages. Returns `undefined` if the command
 * needs a leader and there is none.
 */
function planStages(cluster: Cluster, command: ButtonCommand): Action[][] | undefined {
  const { servers } = cluster.frame();
  const network = new Connectivity(cluster);
  const leader = network.leader ?? network.leaders[0];
  const all = servers.map(({ id }) => id);
  const configuration = leader && network.configurationOf(leader);
  let lacksLeader = false;
  const idOf = (server: Server): number => {
    lacksLeader ||= server === 'leader' && !leader;
    return server === 'leader' ? (leader?.id ?? 0) : server;
  };
  const idsOf = (group: readonly Server[]) => [...new Set(group.map(idOf))];
  const change = (what: object) => [{ type: 'changeMembership', server: idOf('leader'), ...what } as Action];
  const addLearners = (ids: number[]) =>
    ids.filter((id) => !(configuration && isMember(configuration, id))).map((addLearner) => change({ addLearner }));
  /** A server stays in the first group that names it, since `leader` may resolve to a server of another group. */
  const split = (written: readonly Server[][]): Action[] => {
    const named = [...written.map(idsOf), all];
    const groups = named.map((ids, i) => ids.filter((id) => !named.slice(0, i).flat().includes(id)));
    const sides = groups.filter(({ length }) => length > 0);
    return sides.length > 1 ? [{ type: 'partition', groups: sides }] : [];
  };
  const heal: Action[] = cluster.frame().hasBadLink ? [{ type: 'heal' }] : [];
  const link = (type: 'cut' | 'mend', a: number, b: number, oneWay = false): Action[] => {
    const cuts = [cluster.frame().cut(a, b), ...(oneWay ? [] : [cluster.frame().cut(b, a)])];
    return a !== b && cuts.includes(type === 'mend') ? [{ type, a, b, oneWay }] : [];
  };

  const stages = ((): Action[][] => {
    switch (command.type) {
      case 'add':
        return [...addLearners([idOf(command.server)]), change({ addVoter: idOf(command.server) })];
      case 'promote':
        return [change({ addVoter: idOf(command.server) })];
      case 'addLearner':
      case 'demote':
      case 'remove':
        return [change({ [command.type]: idOf(command.server) })];
      case 'change': {
        const voters = idsOf(command.servers);
        const learners = configuration?.learners.filter((id) => !voters.includes(id)) ?? [];
        return [...addLearners(voters), change({ voters, learners })];
      }
      case 'transfer':
        return [[{ type: 'transferLeadership', server: idOf('leader'), target: idOf(command.server) }]];
      case 'write':
      case 'read': {
        const { key, value, client, isLocal } = command;
        const server = command.server === undefined ? leader?.id : idOf(command.server);
        const request = { client, key, ...(server && { server }) };
        const read: Action = { type: 'clientRead', ...request, ...(isLocal && { mode: 'local' as const }) };
        return [[command.type === 'write' ? { type: 'clientWrite', ...request, value } : read]];
      }
      case 'heal':
        return [heal];
      case 'partition':
        // The engine adds a partition to the links that are already cut.
        return [[...heal, ...split(command.groups)]];
      case 'isolate':
        return [split([command.servers])];
      case 'cut':
      case 'healLink':
        return [link(command.type === 'cut' ? 'cut' : 'mend', idOf(command.a), idOf(command.b), command.isOneWay)];
      case 'healServer':
        return [all.flatMap((other) => link('mend', idOf(command.server), other))];
      default: {
        const { type } = command;
        const named = idsOf(command.servers);
        return [
          servers
            .filter((one) => named.includes(one.id) && APPLIES_TO[type](one))
            .map(({ id }) => ({ type, server: id })),
        ];
      }
    }
  })();
  return lacksLeader ? undefined : stages;
}
