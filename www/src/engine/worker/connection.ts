// The client's connection to the server, which runs in a worker or, if the page cannot start one, inline.

import type { Reply, Request } from './protocol.js';
import { startWorker } from './start.js';

export interface Connection {
  /** Whether closing it stops a running task immediately. */
  readonly isWorker: boolean;
  send(request: Request): void;
  close(): void;
}

export interface Listeners {
  onReply: (reply: Reply) => void;
  /** The worker has crashed. */
  onBroken: (reason: string) => void;
}

/** Short enough for a page to stay responsive between two slices. */
const INLINE_SLICE_MS = 8;

/** Connects to a worker. Runs the server inline in Node, on another origin, or under a policy that forbids workers. */
export async function connect(
  module: WebAssembly.Module,
  listeners: Listeners,
  inWorker: boolean,
): Promise<Connection> {
  const connection = inWorker && typeof Worker === 'function' ? await toWorker(module, listeners) : undefined;
  return connection ?? (await inline(module, listeners));
}

async function toWorker(module: WebAssembly.Module, { onReply, onBroken }: Listeners): Promise<Connection | undefined> {
  const worker = await startWorker().catch(() => undefined);
  if (!worker) return undefined;
  return new Promise((resolve) => {
    let isOpen = false;
    const broken = (reason: string) => {
      worker.terminate();
      if (isOpen) onBroken(reason);
      else resolve(undefined);
    };
    worker.onerror = (event) => {
      // The pending calls report it.
      event.preventDefault();
      broken(event.message);
    };
    worker.onmessageerror = () => broken('a message could not be read');
    worker.onmessage = ({ data }: MessageEvent<Reply>) => {
      if (data.type !== 'opened') {
        onReply(data);
        return;
      }
      isOpen = true;
      resolve({
        isWorker: true,
        send: (request) => worker.postMessage(request),
        close: () => worker.terminate(),
      });
    };
    worker.postMessage({ type: 'open', module } satisfies Request);
  });
}

async function inline(module: WebAssembly.Module, { onReply }: Listeners): Promise<Connection> {
  const { Server } = await import('./server.js');
  let isClosed = false;
  const pause = () => new Promise<void>((resolve) => setTimeout(resolve));
  const server = new Server((reply) => isClosed || onReply(reply), { pause, sliceMs: INLINE_SLICE_MS });
  const open = new Set<number>();
  server.receive({ type: 'open', module });
  return {
    isWorker: false,
    send: (request) => {
      if (request.type === 'start') open.add(request.id);
      server.receive(request);
    },
    close: () => {
      isClosed = true;
      for (const id of open) server.receive({ type: 'cancel', id });
    },
  };
}
