import { RunnerError } from './error.js';
import type { Reply, Request } from './protocol.js';

/**
 * Answers one request in a new worker that has neither the network nor the site's storage. No request sees what the code of
 * an earlier one did to its realm. The worker lives until `signal` aborts, which is how a request is stopped.
 *
 * It rejects with a `RunnerError`. The values are whatever the learner's code wants them to be.
 */
export function askWorker(
  request: Request,
  signal: AbortSignal,
  onProgress: (value: unknown) => void = () => {},
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const frame = Object.assign(document.createElement('iframe'), { src: 'runner.html', hidden: true });
    const { port1: port, port2: workerPort } = new MessageChannel();
    const fail = (code: RunnerError['code'], cause?: unknown) => {
      port.close();
      reject(new RunnerError(code, cause));
    };

    signal.addEventListener('abort', () => {
      fail('stopped');
      // Removing the document terminates its worker, also in an endless loop or at a breakpoint.
      frame.remove();
    });
    const onRelayFailure = ({ source }: MessageEvent) => source === frame.contentWindow && fail('unavailable');
    addEventListener('message', onRelayFailure, { signal });

    port.onmessage = ({ data }) => {
      try {
        const { type, value }: Reply = JSON.parse(data);
        if (type === 'progress') return onProgress(value);
        if (type !== 'result') return fail('crashed', value);
        port.close();
        resolve(value);
      } catch (error) {
        fail('crashed', error);
      }
    };
    port.postMessage(request);

    const loaded = new Promise((onLoad) => frame.addEventListener('load', onLoad));
    document.body.append(frame);
    Promise.all([import('virtual:grader-worker'), loaded]).then(
      ([{ default: script }]) => {
        // An error page loads too, and so does a runner whose script the host's own policy forbids.
        if (frame.contentDocument?.documentElement.dataset.relay !== 'ready') fail('unavailable');
        else frame.contentWindow?.postMessage(script, location.origin, [workerPort]);
      },
      (error) => fail('unavailable', error),
    );
  });
}
