import type { Run } from '../../engine/run.js';
import type { Strings } from '../../i18n/index.js';
import { leaderOf, type Marker } from '../../model/index.js';
import { recentOperations } from '../../model/requests.js';

/** Only the no-ops of new leaders follow the write. */
const RECENT_ENTRIES = 16;

/** After a confirmed write it asks for the leader's crash, and after that crash it gives the answer. Any other action ends it. */
export function followUp(run: Run, markers: readonly Marker[], t: Strings): string {
  const frame = run.frame();
  const actions = markers.flatMap((one) => (one.event === 'acted' && one.step <= frame.header.step ? one.data : []));
  const other = actions.find(({ type }) => type !== 'clientWrite');
  const leader = leaderOf(frame);
  if (!leader || (other && other !== actions.at(-1))) return '';
  const write = recentOperations(run).at(-1);
  if (write?.outcome !== 'ok') return '';
  if (!other) return t.toolbar.nowCrash(t.serverName(leader.id));
  if (other.type !== 'crash' || other.server !== write.server) return '';
  const { entries } = run.log(leader.id, Math.max(1, leader.lastIndex - RECENT_ENTRIES));
  return entries.some(({ text }) => text === `${write.key}=${write.value}`) ? t.toolbar.survived : '';
}
