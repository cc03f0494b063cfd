import { recentOperations } from '../../analysis/clients/requests.js';
import { leaderOf, type Marker } from '../../analysis/index.js';
import { entryHistory } from '../../analysis/logs/entry-history.js';
import { logHas } from '../../analysis/logs/log-has.js';
import type { Run } from '../../engine/run.js';
import type { Strings } from '../../i18n/index.js';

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
  // The crashed leader's last commit covers the write. A log that has that entry has all earlier ones too.
  const history = entryHistory(run);
  const commit = history.commits.findLast(({ server }) => server === other.server);
  const entry = commit && history.entryAt(commit.step, other.server, commit.data.to);
  return entry && logHas(run, leader.id, entry) ? t.toolbar.survived : '';
}
