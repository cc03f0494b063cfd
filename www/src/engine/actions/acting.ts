// biome-ignore-all lint/complexity/noArguments: a rest parameter would let TypeScript accept the extra arguments.

import type { Action, RuleName } from '../../generated/glue.js';
import * as shapes from '../argument-checks.js';
import * as is from '../arguments.js';
import { Client } from '../client.js';
import { optionsAfterServer, refuseExtra, refuseSecondServer, refuseTwoEnds } from '../extra-arguments.js';
import { withHint } from '../failure.js';
import type { Frame } from '../frame.js';
import type { ActOutcome } from '../outcome.js';
import { type MessageRef, messageSelector, type ServerRef, serverId } from '../references.js';
import { toLeader } from './to-leader.js';

/** A method for each common action that does not depend on the cluster's state. */
export abstract class Acting {
  /** Applies any action of the scenario format. At a past step, this starts a new branch and keeps the old one. */
  abstract act(action: Action): ActOutcome;

  abstract frame(): Frame;

  /** Delivers a message now, even if it is held. Throws `serverCrashed` if its receiver is crashed. */
  deliver(message: MessageRef): ActOutcome {
    refuseTwoEnds('deliver', arguments);
    try {
      return this.act({ type: 'deliver', message: messageSelector(message) });
    } catch (error) {
      throw withHint(error, 'serverCrashed', 'Or discard the message with drop(message), as deliverAll() does');
    }
  }

  /** Drops a message. */
  drop(message: MessageRef): ActOutcome {
    refuseTwoEnds('drop', arguments);
    return this.act({ type: 'drop', message: messageSelector(message) });
  }

  /** Puts a copy of a message in flight. */
  duplicate(message: MessageRef): ActOutcome {
    refuseTwoEnds('duplicate', arguments);
    return this.act({ type: 'duplicate', message: messageSelector(message) });
  }

  /** Delays a message by `ms`. A held message arrives `ms` from now. */
  delay(message: MessageRef, ms: number): ActOutcome {
    refuseTwoEnds('delay', arguments, 2);
    return this.act({ type: 'delay', message: messageSelector(message), ms });
  }

  /** Keeps a message in flight until it is released or delivered. */
  hold(message: MessageRef): ActOutcome {
    refuseTwoEnds('hold', arguments);
    return this.act({ type: 'hold', message: messageSelector(message) });
  }

  /** Releases a held message, which arrives now. */
  release(message: MessageRef): ActOutcome {
    refuseTwoEnds('release', arguments);
    return this.act({ type: 'release', message: messageSelector(message) });
  }

  /** Crashes a server. `loseUnsynced` says whether it loses the writes that are not yet durable. */
  crash(server: ServerRef, options: { loseUnsynced?: boolean } = {}): ActOutcome {
    return this.act({
      type: 'crash',
      server: serverId(server),
      ...is.object({ loseUnsynced: is.boolean })(options, 'options'),
    });
  }

  /** Restarts a crashed server from its disk. */
  restart(server: ServerRef): ActOutcome {
    refuseSecondServer('restart', arguments);
    return this.act({ type: 'restart', server: serverId(server) });
  }

  /** Stops a server and erases its disk. It stays stopped until `restart`. This can lose committed entries. */
  wipe(server: ServerRef): ActOutcome {
    refuseSecondServer('wipe', arguments);
    return this.act({ type: 'wipe', server: serverId(server) });
  }

  /**
   * Forces a recovery: stops these servers, and rewrites their disks so that they are the only voters. Each folds its whole log
   * into a snapshot, or with `atSnapshot` discards the entries after its snapshot. They stay stopped until `restart`. This can
   * lose committed entries, and can create a second cluster.
   */
  force(servers: readonly ServerRef[], options: { atSnapshot?: boolean } = {}): ActOutcome {
    return this.act({
      type: 'force',
      servers: is.list((server) => serverId(server as ServerRef), is.MAX_SERVERS)(servers, 'servers'),
      ...is.object({ atSnapshot: is.boolean })(options, 'options'),
    });
  }

  /** Suspends a server, which keeps its memory. */
  pause(server: ServerRef): ActOutcome {
    refuseSecondServer('pause', arguments);
    return this.act({ type: 'pause', server: serverId(server) });
  }

  /** Resumes a paused server. */
  resume(server: ServerRef): ActOutcome {
    refuseSecondServer('resume', arguments);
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

  /** Reconnects a link in both directions, or with `oneWay` only a → b. */
  reconnect(a: ServerRef, b: ServerRef, options: { oneWay?: boolean } = {}): ActOutcome {
    return this.act({
      type: 'mend',
      a: serverId(a),
      b: serverId(b),
      ...is.object({ oneWay: is.boolean })(options, 'options'),
    });
  }

  /** Reconnects all links. */
  heal(): ActOutcome {
    refuseExtra('heal', arguments, 0, (a, b = '…') => `reconnect(${a}, ${b})`);
    return this.act({ type: 'heal' });
  }

  /** Fires a leader's heartbeat timer now. */
  heartbeat(server: ServerRef): ActOutcome {
    refuseSecondServer('heartbeat', arguments);
    return this.act({ type: 'heartbeat', server: serverId(server) });
  }

  /**
   * Advances one server's clock by `n` ticks (milliseconds) and fires the timers that become due. Simulated time and the
   * other servers stand still. It is recorded as the action `jumpClock`.
   */
  tickServer(server: ServerRef, n = 1): ActOutcome {
    return this.act({ type: 'jumpClock', server: serverId(server), ms: is.integer(0, 60_000)(n, 'n') });
  }

  /**
   * Appends a command to a leader's log. `key=value` sets a key, and spaces around either are dropped; `client.put` takes an exact
   * key and value. Throws `refused`, with `reason` and `leaderHint` in `details`, if the server declines.
   */
  propose(server: ServerRef, command: string): ActOutcome {
    refuseExtra('propose', arguments, 2, (id) => `propose(${id}, 'key=value')`);
    return this.act({ type: 'propose', server: serverId(server), command: trimmed(command) });
  }

  /**
   * Makes a server take a snapshot and compact its log. It can still send the last `keep` entries that the snapshot covers, until
   * its next snapshot or a crash.
   */
  snapshot(server: ServerRef, options?: { keep?: number }): ActOutcome;
  snapshot(server: ServerRef): ActOutcome {
    const options = is.object({ keep: is.count() })(optionsAfterServer('snapshot', arguments), 'options');
    return this.act({ type: 'snapshot', server: serverId(server), ...options });
  }

  /** Sets how long a server takes to restore each later snapshot from a leader. Meanwhile it acknowledges nothing new. */
  setRestoreLatency(server: ServerRef, ms: number): ActOutcome {
    return this.act({ type: 'setRestoreLatency', server: serverId(server), ms: is.milliseconds(ms, 'ms') });
  }

  /** Asks the server that `leader()` returns, or `server`, to transfer leadership to `target`. If it declines, `outcome.refused` says why. */
  transferLeadership(target: ServerRef, options: { server?: number } = {}): ActOutcome {
    const request: Action = { type: 'transferLeadership', target: serverId(target), ...shapes.at(options) };
    return this.act(toLeader(this.frame(), request));
  }

  /** Switches a rule on or off. */
  setRule(rule: RuleName, on: boolean): ActOutcome {
    return this.act({ type: 'setRule', rule, on });
  }

  /** Returns the client with this name, for reads and writes. */
  client(name: string): Client {
    return new Client(this, is.text(name, 'name'));
  }
}

/** The separators in the encoding of a client's commands, where every byte counts. */
const SEPARATORS = ['\x1e', '\x1f'];

/** `y = 1` as `y=1`. Anything that is no assignment stays as it is, and the engine checks its type. */
function trimmed(command: string): string {
  const equals = typeof command === 'string' ? command.indexOf('=') : -1;
  if (equals < 0 || SEPARATORS.some((separator) => command.includes(separator))) return command;
  return `${command.slice(0, equals).trim()}=${command.slice(equals + 1).trim()}`;
}
