// What the ring of a post shows. A figure, its poster and its pictures all ask here.

import { isExpired } from '../../analysis/clients/requests.js';
import { type FrameServer, isSpare } from '../../analysis/index.js';
import type { ClientFact, Loss } from '../../analysis/ring-facts.js';
import { atHead, type Run } from '../../engine/run.js';
import { type Highlight, hasClient, hasServer } from '../../scenario/presentation/highlight.js';
import type { Story } from '../../scenario/presentation/story.js';
import type { MessageFilter } from '../shared/cluster/at-rest.js';
import { countsVoters } from './voters/room.js';

/** The servers that have joined by the end of the run, if any is still to join. Their seats are kept from the start. */
export const laterServers = (run: Run): number[] =>
  // A server that only an old leader has added is no spare, but is not shown either.
  run.frame().servers.some(({ term }) => term === 0) ? finalServers(run) : [];

export const finalServers = (run: Run): number[] =>
  atHead(run)
    .frame()
    .servers.flatMap((server) => (isSpare(server) ? [] : server.id));

/** An old answer goes, unless its client is highlighted. */
export const clientsInPost = (run: Run, clients: readonly ClientFact[], highlight: Highlight): ClientFact[] =>
  clients.filter((client) => hasClient(highlight, client.operation.client) || !isExpired(run, client));

/** Those of the history behind given logs are left out, and at a caption those that it cannot be about. */
export const lossesShown = (losses: readonly Loss[], story: Story | null, atRest: MessageFilter | null): Loss[] =>
  losses.filter((loss) => loss.timeMs > (story?.given?.timeMs ?? -1) && (atRest?.(loss) ?? true));

/** Only the role of a leader, a candidate or a highlighted server is bold. */
export const isQuiet = (server: FrameServer, highlight: Highlight): boolean =>
  !countsVoters(server) && !hasServer(highlight, server.id);
