// Starts WebKitGTK on a display of its own, and sends it the few WebDriver commands that the smoke test needs.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { afterAll, afterEach, beforeAll, beforeEach, vi } from 'vitest';
import { WAIT_MS } from '../../testing/time-limits.js';

/** WebDriver's key for the id of an element, and its code for the Control key. */
const ELEMENT = 'element-6066-11e4-a52e-4f735466cecf';
const CONTROL = '\uE009';

export interface WebKit {
  open(url: string): Promise<void>;
  reload(): Promise<void>;
  back(): Promise<void>;
  /** Waits for a visible match, also inside shadow roots, and calls `read` on it in the page. */
  read<Node extends HTMLElement, T>(selector: string, read: (node: Node) => T): Promise<T>;
  /** Clicks the first visible match with the mouse. `name` is its label or its text. */
  click(selector: string, name?: string): Promise<void>;
  /** What Ctrl+V puts into a field. */
  paste(): Promise<string>;
}

const waitFor = <T>(attempt: () => Promise<T>): Promise<T> => vi.waitFor(attempt, { timeout: WAIT_MS });

/** Gives each test of the file a new browser, with empty storage. */
export function useWebKit(): WebKit {
  const stopping = new AbortController();
  let server = '';
  let session = '';

  const post = <T>(command: string, body: object = {}) => request<T>('POST', `${session}/${command}`, body);
  const evaluate = <T>(run: (...args: never[]) => unknown, ...args: unknown[]) =>
    post<T>('execute/sync', { script: `return (${run})(...arguments)`, args });
  const find = (selector: string, name = '') => evaluate<{ [ELEMENT]: string }>(findVisible, selector, name);

  beforeAll(async () => {
    server = await startDriver(stopping.signal);
  });
  beforeEach(async () => {
    const { sessionId } = await request<{ sessionId: string }>('POST', `${server}/session`, { capabilities: {} });
    session = `${server}/session/${sessionId}`;
    await post('timeouts', { script: WAIT_MS });
    await post('window/rect', { width: 1366, height: 768 });
  });
  afterEach(() => request('DELETE', session));
  afterAll(() => stopping.abort());

  return {
    open: (url) => post('url', { url }),
    reload: () => post('refresh'),
    back: () => post('back'),
    read: async (selector, read) => evaluate(read, await waitFor(() => find(selector))),
    async click(selector, name) {
      // The driver's own click command refuses SVG elements.
      const point = await waitFor(async () => evaluate<object>(centreOf, await find(selector, name)));
      const actions = [
        { type: 'pointerMove', ...point },
        { type: 'pointerDown', button: 0 },
        { type: 'pointerUp', button: 0 },
      ];
      await post('actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
    },
    async paste() {
      const field = await evaluate<{ [ELEMENT]: string }>(() =>
        document.body.appendChild(document.createElement('textarea')),
      );
      await post(`element/${field[ELEMENT]}/value`, { text: `${CONTROL}v` });
      return evaluate((node: HTMLTextAreaElement) => {
        node.remove();
        return node.value;
      }, field);
    },
  };
}

/** Runs in the page. */
function findVisible(selector: string, name: string): Element {
  const within = (root: ParentNode): Element[] =>
    [...root.querySelectorAll('*')].flatMap((node) => [node, ...(node.shadowRoot ? within(node.shadowRoot) : [])]);
  const isNamed = (node: Element) => !name || node.ariaLabel === name || node.textContent?.trim() === name;
  const found = within(document).find((node) => node.matches(selector) && node.checkVisibility() && isNamed(node));
  if (!found) throw new Error(`nothing visible matches ${selector} ${name}`);
  return found;
}

/** Runs in the page. Throws while the element is disabled, covered or moving. */
async function centreOf(node: Element): Promise<{ x: number; y: number }> {
  const measure = async () => {
    await new Promise(requestAnimationFrame);
    const { x, y, width, height } = node.getBoundingClientRect();
    return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
  };
  node.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  const before = await measure();
  const { x, y } = await measure();
  const isOnTop = node.contains((node.getRootNode() as ShadowRoot).elementFromPoint(x, y));
  if (node.matches(':disabled') || !isOnTop || x !== before.x || y !== before.y)
    throw new Error(`cannot click ${node.outerHTML}`);
  return { x, y };
}

/** Resolves to the driver's URL. */
async function startDriver(signal: AbortSignal): Promise<string> {
  const start = async (program: string, args: string[], env: Record<string, string> = {}) => {
    const child = spawn(program, args, { env: { ...process.env, ...env }, stdio: ['ignore', 'pipe', 'ignore'] });
    signal.addEventListener('abort', () => child.kill());
    await once(child, 'spawn');
    return child.stdout;
  };
  const [display] = await once(
    await start('Xvfb', ['-displayfd', '1', '-screen', '0', '1400x900x24', '-nolisten', 'tcp']),
    'data',
  );
  const port = await freePort();
  const env = { DISPLAY: `:${Number(display)}`, GDK_BACKEND: 'x11', LC_ALL: 'C.UTF-8' };
  (await start('WebKitWebDriver', [`--port=${port}`], env)).resume();
  const url = `http://127.0.0.1:${port}`;
  await waitFor(() => request('GET', `${url}/status`));
  return url;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

async function request<T>(method: string, url: string, body?: object): Promise<T> {
  const response = await fetch(url, {
    method,
    body: body ? JSON.stringify(body) : null,
    signal: AbortSignal.timeout(WAIT_MS),
  });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
  return value;
}
