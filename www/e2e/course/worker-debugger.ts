// A debugger for the workers of a page, over the protocol that Chrome's developer tools use.

import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import type { Paused } from '../debugger/debugger.js';

export interface WorkerDebugger {
  send(method: string, params?: object): Promise<Record<string, unknown>>;
  /** The next pause, with the URL of its script and its line from 1. */
  nextPause(): Promise<Paused & { url: string; line: number; name: string }>;
  evaluate(paused: Paused, expression: string): Promise<unknown>;
}

/**
 * Calls `start`, which must ask the Build page to debug a call, and attaches to the worker that this starts.
 *
 * The developer tools hold a new worker until they are attached. Playwright lets it run, so the page's request is held instead.
 */
export async function debugWorker(
  page: Page,
  start: () => Promise<unknown>,
  prepare: (tools: WorkerDebugger) => Promise<unknown> = async () => {},
): Promise<WorkerDebugger> {
  const held = await page.evaluateHandle(() => {
    const { postMessage } = MessagePort.prototype;
    const held = { release() {} };
    MessagePort.prototype.postMessage = function (request) {
      MessagePort.prototype.postMessage = postMessage;
      held.release = () => this.postMessage(request);
    };
    return held;
  });
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Target.setAutoAttach', { autoAttach: true, waitForDebuggerOnStart: false, flatten: false });
  let sessionId = '';
  cdp.on('Target.attachedToTarget', (event) => {
    if (event.targetInfo.type === 'worker') sessionId ||= event.sessionId;
  });
  await start();
  await expect.poll(() => sessionId, { message: 'the page starts a worker' }).not.toBe('');

  const urls = new Map<string, string>();
  const answers: ((message: { result: Record<string, unknown>; error?: { message: string } }) => void)[] = [];
  const pauses: Paused[] = [];
  cdp.on('Target.receivedMessageFromTarget', (event) => {
    if (event.sessionId !== sessionId) return;
    const message = JSON.parse(event.message);
    answers[message.id]?.(message);
    if (message.method === 'Debugger.scriptParsed') urls.set(message.params.scriptId, message.params.url);
    if (message.method === 'Debugger.paused') pauses.push(message.params);
  });

  const tools: WorkerDebugger = {
    send: (method, params = {}) =>
      new Promise((resolve, reject) => {
        const id =
          answers.push(({ result, error }) => (error ? reject(new Error(error.message)) : resolve(result))) - 1;
        cdp
          .send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id, method, params }) })
          .catch(reject);
      }),
    async nextPause() {
      await expect.poll(() => pauses.length, { message: 'the debugger pauses' }).toBeGreaterThan(0);
      const paused = pauses.shift() as Paused;
      const { location, functionName } = paused.callFrames[0] as Paused['callFrames'][number];
      return { ...paused, url: urls.get(location.scriptId) ?? '', line: location.lineNumber + 1, name: functionName };
    },
    async evaluate({ callFrames: [top] }, expression) {
      const params = { callFrameId: top?.callFrameId, expression, returnByValue: true };
      return ((await tools.send('Debugger.evaluateOnCallFrame', params)).result as { value: unknown }).value;
    },
  };
  await tools.send('Debugger.enable');
  await prepare(tools);
  await held.evaluate(({ release }) => release());
  return tools;
}
