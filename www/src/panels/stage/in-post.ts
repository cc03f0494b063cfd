// What the ring of a post shows. A figure, its poster and its pictures all ask here.

import { atHead, type Run } from '../../engine/run.js';
import { type Highlight, hasServer } from '../../model/figure/highlight.js';
import { type FrameServer, isSpare } from '../../model/index.js';
import { countsVoters } from './voters/room.js';

/** The servers that have joined by the end of the run. Their seats are kept from the start. */
export const finalServers = (run: Run): number[] =>
  atHead(run)
    .frame()
    .servers.flatMap((server) => (isSpare(server) ? [] : server.id));

/** Only the role of a leader, a candidate or a highlighted server is bold. */
export const isQuiet = (server: FrameServer, highlight: Highlight): boolean =>
  !countsVoters(server) && !hasServer(highlight, server.id);
