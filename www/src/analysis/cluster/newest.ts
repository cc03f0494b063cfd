// Whose log and configuration are the newest. Whatever describes the cluster asks here; whatever acts on it uses `leaderOf`.

import { ROLE } from '../../engine/frame.js';
import { appearance, type Frame, type FrameServer, leaderOf } from '../index.js';

const isLeader = ({ role }: FrameServer): boolean => role === ROLE.leader;

/** The latest term for which this server proves that it had a leader. An entry proves that even after a crash. */
const rank = (server: FrameServer): number => (isLeader(server) ? server.term : server.lastTerm);

/** The server with the newest log, running or not. With the safety rules on, that log has every committed entry. */
export const newestServer = (servers: readonly FrameServer[]): FrameServer | undefined =>
  servers.toSorted((a, b) => rank(b) - rank(a) || +isLeader(b) - +isLeader(a) || b.lastIndex - a.lastIndex)[0];

/** Whether a running server acts as leader although a later term has had one. If `peers` are given, only their terms count. */
export const isOldLeader = (server: FrameServer, { servers }: Frame, peers?: readonly number[]): boolean =>
  appearance(server) === 'leader' &&
  servers.some((other) => rank(other) > server.term && (!peers || peers.includes(other.id)));

/** The running leader, unless only old leaders are left. */
export function currentLeader(frame: Frame): FrameServer | undefined {
  const leader = leaderOf(frame);
  return leader && !isOldLeader(leader, frame) ? leader : undefined;
}
