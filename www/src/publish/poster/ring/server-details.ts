// What a poster says about each server, besides its role, term and state machine.

import { can } from '../../../engine/run.js';
import type { ClusterMembership, MemberStatus } from '../../../model/cluster/membership.js';
import { reveals } from '../../../model/figure/highlight.js';
import { NO_FACTS } from '../../../model/stage-facts.js';
import { NO_STATE, snapshotProgress } from '../../../panels/stage/facts.js';
import { activityDetails, highlightedDetails, type ServerNotes } from '../../../panels/stage/marks/server-mark.js';
import { markersOf } from '../../../state/queries/marker-feed.js';
import { QuorumFinder } from '../../../state/queries/quorum-finder.js';
import { dataOf } from '../clients.js';
import { LIGHT } from '../colours.js';
import type { Scene } from '../view.js';

export interface ServerDetail {
  text: string;
  fill: string;
  /** The caption points at it, so it is never left out. */
  isNeeded: boolean;
}

/** For the servers from 1 on. */
export function detailsOf(scene: Scene, membership: ClusterMembership): ServerDetail[][] {
  const { run, t, highlight } = scene;
  const { written } = dataOf(scene);
  const showsQuorums = reveals(highlight, 'quorums') && can(run, 'events');
  const { election, commit } = showsQuorums
    ? new QuorumFinder().find(run, run.frame(), markersOf(run))
    : NO_FACTS.quorums;
  const frame = run.frame();
  return frame.servers.map((server) => {
    const { id } = server;
    const notes: ServerNotes = {
      ...{ selected: false, highlighted: false, picked: false, elected: false, commits: false, stale: false },
      ...(membership.servers[id - 1] as MemberStatus),
      state: NO_STATE,
      written: written.get(id) ?? 0,
      receiving: snapshotProgress(frame, id),
      showsVote: reveals(highlight, 'votes') ? 'any' : null,
      showsTimeout: reveals(highlight, 'timeouts'),
      showsState: false,
      hasMenu: false,
      design: null,
    };
    const asked = highlightedDetails(server, notes, t);
    if (election?.servers.includes(id)) asked.push(t.cluster.quorumKey.elected(election.leader));
    if (commit?.servers.includes(id)) asked.push(t.cluster.quorumKey.commits(commit.index));
    return [...new Set([...asked, ...activityDetails(server, notes, t)])].map((text) => {
      const isNeeded = asked.includes(text);
      return { text, fill: isNeeded ? LIGHT.accent : LIGHT.muted, isNeeded };
    });
  });
}
