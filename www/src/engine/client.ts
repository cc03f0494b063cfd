import type { Action } from '../generated/glue.js';
import * as shapes from './argument-checks.js';
import * as is from './arguments.js';
import type { ActOutcome } from './outcome.js';

/** The object that executes a client's requests. */
interface Acts {
  act(action: Action): ActOutcome;
}

/**
 * A client from `cluster.client(name)`. It finds the leader itself unless a call names a `server`. Each call starts
 * an operation, whose result appears in `cluster.history()` under the id `outcome.operation`.
 */
export class Client {
  readonly #cluster: Acts;
  readonly name: string;

  /** @internal */
  constructor(cluster: Acts, name: string) {
    this.#cluster = cluster;
    this.name = name;
  }

  /** Sets a key. */
  put(key: string, value: string, options: { server?: number } = {}): ActOutcome {
    return this.#cluster.act({
      type: 'clientWrite',
      client: this.name,
      key,
      value,
      ...shapes.at(options),
    });
  }

  /** Appends to a key's value. An unset key counts as empty. */
  append(key: string, value: string, options: { server?: number } = {}): ActOutcome {
    return this.#cluster.act({ type: 'clientAppend', client: this.name, key, value, ...shapes.at(options) });
  }

  /** Sets a key if it has the expected value; `null` expects an unset key. The operation's `matched` has the result. */
  cas(key: string, expected: string | null, value: string, options: { server?: number } = {}): ActOutcome {
    const condition = expected === null ? {} : { expected };
    return this.#cluster.act({ type: 'clientCas', client: this.name, key, value, ...condition, ...shapes.at(options) });
  }

  /** Unsets a key. */
  delete(key: string, options: { server?: number } = {}): ActOutcome {
    return this.#cluster.act({ type: 'clientDelete', client: this.name, key, ...shapes.at(options) });
  }

  /** Catches up with the leader: the next session read, at any server, sees everything that is committed now. */
  sync(options: { server?: number } = {}): ActOutcome {
    return this.#cluster.act({ type: 'clientSync', client: this.name, ...shapes.at(options) });
  }

  /** Resends the last write in the same session, so that it is applied only once. */
  retry(options: { server?: number } = {}): ActOutcome {
    return this.#cluster.act({ type: 'clientRetry', client: this.name, ...shapes.at(options) });
  }

  /**
   * Reads a key. A `linearizable` read (the default) uses ReadIndex. A `lease` read skips the heartbeat round and
   * relies on clocks. A `local` read returns at once and may be stale. A `session` read waits until the server has
   * everything that this client has seen.
   */
  get(key: string, options: { consistency?: Consistency; server?: number } = {}): ActOutcome {
    const { consistency = 'linearizable', ...at } = is.object({
      consistency: is.oneOf('linearizable', 'lease', 'local', 'session'),
      server: shapes.server,
    })(options, 'options');
    const mode = consistency === 'linearizable' ? 'readIndex' : consistency;
    return this.#cluster.act({ type: 'clientRead', client: this.name, key, mode, ...at });
  }
}

/** The guarantee of a read. */
export type Consistency = 'linearizable' | 'lease' | 'local' | 'session';
