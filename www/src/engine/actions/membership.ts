// In the action `changeMembership`, an omitted `learners` means none. This fills in the learners that stay.

import type { Action, Membership } from '../../generated/glue.js';
import * as shapes from '../argument-checks.js';
import * as is from '../arguments.js';
import type { Cluster } from '../cluster.js';
import { withHint } from '../failure.js';
import type { ActOutcome } from '../outcome.js';
import { type ServerRef, serverId } from '../references.js';
import { toLeader } from './to-leader.js';

export function changeMembership(cluster: Cluster, change: Membership, options: { server?: number }): ActOutcome {
  try {
    const request = withLearners(cluster, { ...is.plain(change, 'change'), ...shapes.at(options) });
    return cluster.act(toLeader(cluster.frame(), { ...request, type: 'changeMembership' } as Action));
  } catch (error) {
    const hint = 'Only a spare can join: create the cluster with `spares`, as in { servers: 3, spares: 1 }';
    throw withHint(error, 'noSuchServer', hint);
  }
}

/** The request is not checked yet. */
function withLearners(cluster: Cluster, request: Record<string, unknown>): Record<string, unknown> {
  const { voters, learners = null, server } = request;
  if (!Array.isArray(voters) || learners !== null) return request;
  const asked = (server as ServerRef | undefined) ?? cluster.leader();
  if (asked === null) return request;
  const promoted = voters.map(serverId);
  const staying = cluster.inspect(asked).configuration.learners.filter((id) => !promoted.includes(id));
  return { ...request, learners: staying };
}
