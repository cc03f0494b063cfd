/** Shared, because a channel is costly to collect. */
let channel: MessageChannel | undefined;
const waiting: (() => void)[] = [];

/** Yields to the event loop. It uses a message, because hidden pages throttle timers. */
export const pause = (): Promise<void> =>
  new Promise((resolve) => {
    // Node empties a port before it does anything else, and does not end while one is listened to.
    if (typeof setImmediate === 'function') return void setImmediate(resolve);
    channel ??= new MessageChannel();
    const { port1, port2 } = channel;
    waiting.push(resolve);
    port1.onmessage ??= () => waiting.shift()?.();
    port2.postMessage(null);
  });
