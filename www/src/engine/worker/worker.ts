// The entry point of the worker.

import { pause } from '../../util/yield.js';
import type { Reply, Request } from './protocol.js';
import { Server } from './server.js';

/** How long a task runs before it reports progress and can be cancelled. */
const SLICE_MS = 30;

const scope = globalThis as unknown as {
  postMessage(reply: Reply): void;
  onmessage: ((event: MessageEvent<Request>) => void) | null;
};
const server = new Server((reply) => scope.postMessage(reply), { pause, sliceMs: SLICE_MS });
scope.onmessage = ({ data }) => server.receive(data);
