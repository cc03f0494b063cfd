// How the console reads a server, wherever an argument names one.

import { leaderOf } from '../analysis/index.js';
import { describe } from '../engine/arguments.js';
import { type ServerRef, serverId } from '../engine/references.js';
import { type Cluster, RaftError } from '../engine.js';

/** A server's id, its name (`'S1'`), a row of `servers()`, or `'leader'`: the running leader with the highest term. */
export type ConsoleServer = ServerRef | 'leader';

/** The fields of options, message patterns, conditions and membership changes that name servers. */
const FIELDS = ['server', 'from', 'to', 'addLearner', 'addVoter', 'demote', 'remove', 'voters', 'learners'] as const;

type Widened<T> = T extends number ? ConsoleServer : T extends number[] ? ConsoleServer[] : T;

/** The same object, in which each server can be named in any way. */
export type WithServers<T> = T extends object
  ? { [K in keyof T]: K extends (typeof FIELDS)[number] ? Widened<T[K]> : T[K] }
  : T;

/** The id of a server. Anything else but a string is left to the check of the call that gets it. */
export function readServer(cluster: Cluster | null, server: ConsoleServer): number {
  const id: unknown = server === 'leader' ? cluster && leaderOf(cluster.frame())?.id : serverId(server);
  if (typeof server !== 'string' || typeof id === 'number') return id as number;
  const problem =
    server === 'leader'
      ? 'no running server is leader now: elect one, for example with raft.run(1000), or name a server'
      : `a server is a number, a name such as 'S1', or 'leader', got ${describe(server)}`;
  throw new RaftError('invalidArgument', problem);
}

/** The same for a server, or for each one in a list. */
export const readServers = (cluster: Cluster | null, value: ConsoleServer | ConsoleServer[]): number | number[] =>
  Array.isArray(value) ? value.map((it) => readServer(cluster, it)) : readServer(cluster, value);

/** An argument with an id in each field that names a server. It is copied only if one changes. */
export function withServerIds<T>(cluster: Cluster | null, argument: WithServers<T>): T {
  const changed = Object.entries(argument ?? {})
    .filter(([key, value]) => FIELDS.some((it) => it === key) && value !== undefined && typeof value !== 'number')
    .map(([key, value]) => [key, readServers(cluster, value as ConsoleServer)]);
  return (changed.length > 0 ? { ...argument, ...Object.fromEntries(changed) } : argument) as T;
}
