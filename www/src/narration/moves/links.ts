import type { FrameServer } from '../../analysis/index.js';
import { isUp } from '../../analysis/reach/connectivity.js';
import type { Situation } from './situation.js';

/** Says which of these servers are cut off from the leader, and in which direction. By default, of its running followers. */
export function describeUnreached(now: Situation, servers?: readonly FrameServer[]): string[] {
  const { leader, leaders, members } = now.network;
  if (!leader) return [];
  const meant = servers ?? members.filter((one) => isUp(one) && !leaders.includes(one));
  const unreached = meant.filter((one) => !isUp(one) || !now.network.carries(leader.id, one.id));
  const unheard = meant.filter((one) => !unreached.includes(one) && !now.network.carries(one.id, leader.id));
  return [
    ...(unreached.length > 0 ? [now.words.unreached(now.names(unreached), now.name(leader))] : []),
    ...(unheard.length > 0 ? [now.words.cutOff(now.names(unheard), now.name(leader), unheard.length)] : []),
  ];
}
