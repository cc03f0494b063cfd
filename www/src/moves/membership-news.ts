// Sentences about a change of membership. They use the same facts as the drawing, from model/membership.ts.

import { isJoint, isMember, isVoter } from '../model/configurations.js';
import { hasSameVoters } from '../model/membership.js';
import { isCandidate, isUp } from './connectivity.js';
import type { Situation } from './situation.js';

/**
 * What has changed since the move, or what is still open. `undefined` if there is nothing to say. If the cluster `isBlocked`, the
 * caption already says which voters are missing.
 */
export function describeMembership(now: Situation, isBlocked = false): string | undefined {
  const { network, words, before } = now;
  const { configuration, membership } = network;
  if (isBlocked) return describeOpenChange(now);
  const unaware = describeUnaware(now);
  const open = describeOpenChange(now);
  if (open) return now.join(open, unaware);

  const { servers } = now.run.frame();
  const removed = servers.filter(
    ({ id }) => isMember(before.configuration, id) && membership.servers[id - 1]?.exit === 'removed',
  );
  const added = servers.filter(({ id }) => isVoter(configuration, id) && !isVoter(before.configuration, id));
  const learners = servers.filter(
    ({ id }) => configuration.learners.includes(id) && !before.configuration.learners.includes(id),
  );
  const [demoted, joining] = [true, false].map((voted) =>
    learners.filter(({ id }) => isVoter(before.configuration, id) === voted),
  );
  const hasNewVoters =
    !hasSameVoters(configuration, before.configuration) && hasSameVoters(configuration, membership.agreed);
  const news = now.join(
    removed.length > 0 && words.removed(now.names(removed), removed.length),
    hasNewVoters && added.length > 0 && words.votes(now.names(added), added.length),
    demoted?.length ? words.demoted(now.names(demoted), demoted.length) : undefined,
    joining?.length ? words.learning(now.names(joining), joining.length) : undefined,
    hasNewVoters && words.needs(network.tally(network.voters)),
    unaware,
  );
  return news || undefined;
}

/** A joint configuration, or a change that a running leader has appended and not committed. */
function describeOpenChange(now: Situation): string | undefined {
  const { network, words, run } = now;
  if (isJoint(network.configuration)) return words.bothMajorities(network.tally([]));
  const leader = network.leader ?? network.leaders[0];
  const open = leader ? run.log(leader.id, leader.commitIndex + 1).entries : [];
  // A new leader does not know yet what its predecessors have committed.
  const isOpen = open.some(({ kind, term }) => kind === 'configuration' && term === leader?.term);
  return isOpen ? words.changeOpen : undefined;
}

/** A removed server is sent nothing more, so it usually lacks the entry that removed it. */
function describeUnaware(now: Situation): string | undefined {
  const { network, words } = now;
  const unaware = now.run
    .frame()
    .servers.filter((server) => isUp(server) && isCandidate(server))
    .filter((server) => network.membership.servers[server.id - 1]?.exit === 'removed')
    .filter((server) => isVoter(network.configurationOf(server), server.id));
  return unaware.length > 0 ? words.unaware(now.names(unaware), unaware.length) : undefined;
}
