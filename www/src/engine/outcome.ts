// Why an action did not have its effect. This is derived from the events that the action produced, so nothing more is
// recorded and the trace hash does not depend on it.

import type { Action, ActOutcome as Applied, Simulation } from '../generated/glue.js';
import type { IgnoreReason, LossReason, Refusal } from './catalog/types.js';
import { ALL_EVENTS, lastEvents } from './last-events.js';
import { serverId } from './references.js';
import type { EventKind, EventView } from './views.js';
import { englishRefusal } from './wording/events.js';

/** The result of an action. If it has none of `refused`, `lost`, `ignored` and `waiting`, the action took effect. */
export interface ActOutcome extends Applied {
  /** The server declined the request. The attempt is still a recorded step. */
  refused?: {
    reason: Refusal;
    /** The leader, if that server knows it. */
    leaderHint: number | null;
    /** The reason in English. */
    text: string;
  };
  /** The message left the network without reaching its receiver. */
  lost?: LossReason;
  /** The message reached its receiver, which ignored it. */
  ignored?: IgnoreReason;
  /** The server is paused or blocked by a snapshot, so the message, the ticks or the client's request wait for it. */
  waiting?: true;
}

/** Completes the outcome of the action that was applied last. */
export function outcomeOf(simulation: Simulation, action: Action, applied: Applied): ActOutcome {
  /** The events of these kinds that the action produced, newest first. */
  const produced = <K extends EventKind>(...kinds: K[]) => {
    const query = { since: applied.firstEvent, limit: ALL_EVENTS, kinds };
    return lastEvents(simulation, query) as Extract<EventView, { kind: K }>[];
  };

  const refused = (server: number | null, reason: Refusal): ActOutcome => {
    const leaderHint = server === null ? null : simulation.inspect(server).leader;
    return { ...applied, refused: { reason, leaderHint, text: englishRefusal(reason) } };
  };

  // The action may say `'S1'`.
  const server = serverId(('server' in action && action.server) || 0);

  const isBlocked = (id: number) =>
    simulation.details(id).snapshotState !== null &&
    simulation.rules().some(({ name, on }) => name === 'copyOnWrite' && !on);
  const isNotListening = (id: number) => simulation.inspect(id).status === 'paused' || isBlocked(id);

  switch (action.type) {
    case 'deliver':
    case 'drop':
    case 'duplicate': {
      const lost = produced('lost').find(({ message }) => message === applied.message);
      if (lost) return { ...applied, lost: lost.data.reason };
      if (action.type !== 'deliver') return applied;
      if (produced('delivered').length === 0) return { ...applied, waiting: true };
      const [ignored] = produced('messageIgnored');
      return ignored ? { ...applied, ignored: ignored.data.reason } : applied;
    }
    case 'timeout': {
      if (produced('becomePreCandidate', 'becomeCandidate').length > 0) return applied;
      // A leader has no election timer. Anyone else whose timer fires without a campaign is not a voter.
      const type = produced('electionTimeout').length === 0 ? 'alreadyLeader' : 'targetNotAVoter';
      return refused(server, { type, target: server });
    }
    case 'heartbeat':
      return simulation.inspect(server).role === 'leader' ? applied : refused(server, { type: 'notLeader' } as Refusal);
    case 'jumpClock':
      return isNotListening(server) ? { ...applied, waiting: true } : applied;
    case 'propose':
    case 'snapshot':
    case 'changeMembership':
    case 'transferLeadership': {
      const event = produced('refused').find(({ data }) => !ABORTED_READ.includes(data.reason.type));
      return event ? refused(event.server, event.data.reason) : applied;
    }
    default: {
      if (applied.operation === undefined) return applied;
      const outcome = simulation.history(applied.operation, 1)[0]?.outcome;
      if (outcome === null) {
        // A client that names no server asks the leader, unless that is paused.
        const leader = server ? null : lastEvents(simulation, { kinds: ['becomeLeader'], limit: 1 })[0]?.server;
        if (server ? isNotListening(server) : leader && isBlocked(leader)) return { ...applied, waiting: true };
      }
      // A client may retry elsewhere, so a refusal counts only if it ended the operation.
      const [event] = outcome === 'fail' ? produced('refused') : [];
      return event ? refused(event.server, event.data.reason) : applied;
    }
  }
}

/** These refuse an earlier read, as a side effect of the action. */
const ABORTED_READ: readonly Refusal['type'][] = ['leadershipLost', 'leaderChanged', 'readExpired'];
