// runner.html, in which the Build page runs the learner's code, and the script of its worker. docs/contributing/grader.md says why.

import { createHash } from 'node:crypto';
import { at } from '../build/paths.mjs';

/**
 * The worker reports that it has loaded, receives its script, and reports that it has run it. In the URL, that script would be
 * repeated in every line of every stack.
 */
const BOOTSTRAP = 'onmessage=e=>{onmessage=null;(0,eval)(e.data);onmessage(e);postMessage(0)};postMessage(0)';

/** In a frame that has just loaded, Chromium sometimes fails to load a worker, even from a `data:` URL. */
const LOAD_ATTEMPTS = 3;

/**
 * Starts one worker for the page around it, and hands it that page's port. A port can be transferred only once, so that waits
 * until the worker has loaded. Errors after its start are the learner's.
 */
const RELAY = `let worker;
onmessage = ({ source, origin, data, ports }) => {
  if (source !== parent || origin !== location.origin || worker) return;
  const fail = () => parent.postMessage('failed', origin);
  const start = (attempt) => {
    try {
      worker = new Worker('data:text/javascript,${BOOTSTRAP}');
    } catch {
      return fail();
    }
    worker.onerror = () => (attempt < ${LOAD_ATTEMPTS} ? start(attempt + 1) : fail());
    worker.onmessage = () => {
      worker.onerror = fail;
      worker.onmessage = () => (worker.onerror = null);
      worker.postMessage(data, [...ports]);
    };
  };
  start(1);
};
onpagehide = () => worker?.terminate();
document.documentElement.dataset.relay = 'ready';`;

/** A `data:` worker inherits it. It names no URL that could be requested, not even the site's own. */
export const RUNNER_POLICY = [
  "default-src 'none'",
  `script-src 'sha256-${createHash('sha256').update(RELAY).digest('base64')}' 'unsafe-eval'`,
  'worker-src data:',
].join('; ');

const PAGE = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8" />
<meta http-equiv="Content-Security-Policy" content="${RUNNER_POLICY}" />
<meta name="robots" content="noindex" />
<title>Runner · Raft playground</title>
<script>${RELAY}</script>
</head>
</html>
`;

const MODULE = 'virtual:grader-worker';

/** @returns {Promise<{ code: string, moduleIds: string[] }>} */
async function bundleWorker() {
  const { build } = await import('vite');
  const result = await build({
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    build: {
      write: false,
      rolldownOptions: {
        input: at('www/app/grader/runner/worker.ts'),
        output: {
          format: 'iife',
          minify: { compress: { dropDebugger: false }, mangle: true },
          postFooter: '//# sourceURL=raft://grader/worker.js',
        },
      },
    },
  });
  return /** @type {import('vite').Rolldown.RolldownOutput} */ (result).output[0];
}

/**
 * Adds runner.html, and `virtual:grader-worker`, whose default export is the worker's script as text.
 *
 * @type {import('vite').Plugin}
 */
export const runnerPage = {
  name: 'runner-page',
  resolveId: (id) => (id === MODULE ? `\0${id}` : null),
  async load(id) {
    if (id !== `\0${MODULE}`) return null;
    const { code, moduleIds } = await bundleWorker();
    for (const file of moduleIds) if (!file.startsWith('\0')) this.addWatchFile(file);
    return { code: `export default ${JSON.stringify(code)}`, map: { mappings: '' } };
  },
  configureServer({ middlewares }) {
    middlewares.use('/runner.html', (_, response) =>
      response.writeHead(200, { 'Content-Type': 'text/html' }).end(PAGE),
    );
  },
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: 'runner.html', source: PAGE });
  },
};
