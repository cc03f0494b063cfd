// Decides whether waiting for a submission is pointless, because only the user can deliver the messages that it needs.

import type { Cluster } from '../cluster.js';
import { ALL_EVENTS } from '../last-events.js';
import { holdsEveryLink } from '../links.js';
import { isQuorum } from '../majority.js';
import type { ServerView } from '../views.js';
import type { Submission } from './submit.js';

/** For a submission that is not complete. In case of doubt, it is `false`. */
export function needsDeliveries(cluster: Cluster, { index }: Submission): boolean {
  if (mayDeliver(cluster)) return false;
  const needsMajority = cluster.rules().some(({ name, on }) => name === 'majority' && on);
  const hasQuorum = ({ id, configuration, progress }: ServerView): boolean => {
    const stores = (voter: number) =>
      progress.some(({ server, matchIndex }) => server === voter && matchIndex >= index);
    return isQuorum(configuration, (voter) => voter === id || stores(voter), needsMajority);
  };
  const leader = cluster.leader();
  // Without messages, only a server that is a quorum by itself can be elected, and a leader advances only by its own disk.
  if (leader === null) return !cluster.view().servers.some((server) => server.status === 'up' && hasQuorum(server));
  const server = cluster.inspect(leader);
  return server.disk.waiting === 0 || !hasQuorum(server);
}

/** Whether a later step may deliver a message. */
function mayDeliver(cluster: Cluster): boolean {
  const frame = cluster.frame();
  const { cluster: config, script = [] } = cluster.experiment;
  const areLinksHeld = holdsEveryLink(frame);
  if (!config.network?.manual && !areLinksHeld) return true;
  if (frame.header.step < frame.header.headStep || cluster.scriptPosition() < script.length) return true;
  const [oldestScheduled] = cluster.messages({ payloads: false }).filter(({ held }) => !held);
  if (!oldestScheduled) return false;
  if (!areLinksHeld) return true;
  // A held link stops each message when it is due, unless the user has released or delayed it since.
  return cluster
    .lastEvents({ since: oldestScheduled.sentEvent, kinds: ['acted'], limit: ALL_EVENTS })
    .some(({ kind, data }) => kind === 'acted' && (data.type === 'release' || data.type === 'delay'));
}
