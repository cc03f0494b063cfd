/** One for all: a channel is much work for the garbage collector. */
let channel: MessageChannel | undefined;
const waiting: (() => void)[] = [];

/** Lets whatever else waits have its turn. By a message: timers come late in a page that nobody looks at. */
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
