// What the ring of a post shows. A figure, its poster and its pictures all ask here.

import { STATUS, TIMER } from '../../engine/frame.js';
import { atHead, type Run } from '../../engine/run.js';
import { type Highlight, hasServer, reveals } from '../../model/figure/highlight.js';
import { appearance, type Frame, type FrameServer, isSpare } from '../../model/index.js';
import { countsVoters } from './voters/room.js';

/** The servers that have joined by the end of the run. Their seats are kept from the start. */
export const finalServers = (run: Run): number[] =>
  atHead(run)
    .frame()
    .servers.flatMap((server) => (isSpare(server) ? [] : server.id));

/** Only the role of a leader, a candidate or a highlighted server is bold. */
export const isQuiet = (server: FrameServer, highlight: Highlight): boolean =>
  !countsVoters(server) && !hasServer(highlight, server.id);

/** Only election timers are drawn. Beside the logs, one is left out while a leader keeps it more than half full. */
export function showsTimer(server: FrameServer, frame: Frame, highlight: Highlight, hasLogs: boolean): boolean {
  const { id, term, status, timerKind, timerRemainingMs, timerTotalMs } = server;
  if (timerKind !== TIMER.election || status !== STATUS.up) return false;
  if (!hasLogs || reveals(highlight, 'timeouts') || timerRemainingMs <= timerTotalMs / 2) return true;
  return !frame.servers.some(
    (other) => appearance(other) === 'leader' && other.term >= term && !frame.cut(other.id, id),
  );
}
