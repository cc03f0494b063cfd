import type { Action, Membership, RuleName } from '../generated/glue.js';
import * as is from './arguments.js';
import { Client } from './client.js';
import type { ActOutcome } from './outcome.js';
import { type MessageRef, messageSelector, type ServerRef, serverId } from './references.js';
import * as shapes from './shapes.js';

/** What a person can do to a cluster, each a method of its own. */
export abstract class Acting {
  /** Anything a person can do, as data. In the past this opens a new branch and leaves the old one untouched. */
  abstract act(action: Action): ActOutcome;

  deliver(message: MessageRef): ActOutcome {
    return this.act({ type: 'deliver', message: messageSelector(message) });
  }

  drop(message: MessageRef): ActOutcome {
    return this.act({ type: 'drop', message: messageSelector(message) });
  }

  duplicate(message: MessageRef): ActOutcome {
    return this.act({ type: 'duplicate', message: messageSelector(message) });
  }

  delay(message: MessageRef, ms: number): ActOutcome {
    return this.act({ type: 'delay', message: messageSelector(message), ms });
  }

  /** Keeps a message in flight until it is released or delivered by hand. */
  hold(message: MessageRef): ActOutcome {
    return this.act({ type: 'hold', message: messageSelector(message) });
  }

  release(message: MessageRef): ActOutcome {
    return this.act({ type: 'release', message: messageSelector(message) });
  }

  crash(server: ServerRef, options: { loseUnsynced?: boolean } = {}): ActOutcome {
    return this.act({
      type: 'crash',
      server: serverId(server),
      ...is.object({ loseUnsynced: is.boolean })(options, 'options'),
    });
  }

  restart(server: ServerRef): ActOutcome {
    return this.act({ type: 'restart', server: serverId(server) });
  }

  pause(server: ServerRef): ActOutcome {
    return this.act({ type: 'pause', server: serverId(server) });
  }

  resume(server: ServerRef): ActOutcome {
    return this.act({ type: 'resume', server: serverId(server) });
  }

  /** Cuts a link both ways, or with `oneWay` only a → b. */
  cut(a: ServerRef, b: ServerRef, options: { oneWay?: boolean } = {}): ActOutcome {
    return this.act({
      type: 'cut',
      a: serverId(a),
      b: serverId(b),
      ...is.object({ oneWay: is.boolean })(options, 'options'),
    });
  }

  mend(a: ServerRef, b: ServerRef, options: { oneWay?: boolean } = {}): ActOutcome {
    return this.act({
      type: 'mend',
      a: serverId(a),
      b: serverId(b),
      ...is.object({ oneWay: is.boolean })(options, 'options'),
    });
  }

  /**
   * Cuts every link between different groups; a server in no group is isolated. Earlier cuts remain, so call `heal()` first
   * to replace a partition.
   */
  partition(groups: number[][]): ActOutcome {
    return this.act({ type: 'partition', groups });
  }

  /** Mends all links. */
  heal(): ActOutcome {
    return this.act({ type: 'heal' });
  }

  /** Fires a server's election timer now. This voids the leader's lease, so a lease read may be stale afterwards. */
  timeout(server: ServerRef): ActOutcome {
    return this.act({ type: 'timeout', server: serverId(server) });
  }

  /** Lets a leader's heartbeat timer run out now. */
  heartbeat(server: ServerRef): ActOutcome {
    return this.act({ type: 'heartbeat', server: serverId(server) });
  }

  /**
   * Advances one server's clock by `n` ticks (milliseconds) and fires the timers that become due. Simulated time and the
   * other servers stand still. It is recorded as the action `jumpClock`.
   */
  tickServer(server: ServerRef, n = 1): ActOutcome {
    return this.act({ type: 'jumpClock', server: serverId(server), ms: is.integer(0, 60_000)(n, 'n') });
  }

  /** Throws `refused`, with `reason` and `leaderHint` in its details, if the server does not take the command. */
  propose(server: ServerRef, command: string): ActOutcome {
    return this.act({ type: 'propose', server: serverId(server), command });
  }

  /** Lets a server take a snapshot, which replaces its log up to there. */
  snapshot(server: ServerRef): ActOutcome {
    return this.act({ type: 'snapshot', server: serverId(server) });
  }

  /**
   * Changes who belongs to the cluster: `{ addLearner: 6 }`, `{ addVoter: 6 }`, `{ demote: 2 }`, `{ remove: 2 }`, or any
   * change at once through joint consensus: `{ voters: [1, 2, 6], learners: [3] }`. The leader is asked unless a server
   * is named; when it refuses, `outcome.refused` says why.
   */
  changeMembership(change: Membership, options: { server?: number } = {}): ActOutcome {
    return this.act(shapes.membershipAction(change, shapes.at(options)));
  }

  /** Hands leadership to a server. When the leader refuses, `outcome.refused` says why. */
  transferLeadership(target: ServerRef, options: { server?: number } = {}): ActOutcome {
    return this.act({ type: 'transferLeadership', target: serverId(target), ...shapes.at(options) });
  }

  /** Switches one safeguard of Raft or of the servers around it on or off. */
  setRule(rule: RuleName, on: boolean): ActOutcome {
    return this.act({ type: 'setRule', rule, on });
  }

  client(name: string): Client {
    return new Client(this, is.text(name, 'name'));
  }
}
