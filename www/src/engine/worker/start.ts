// Under a Content-Security-Policy that requires Trusted Types, a worker's URL must come from a named policy.

import { fromBundler } from '../loading/load.js';

/** The name to allow in `trusted-types`. */
export const POLICY = 'raft-playground';

interface Policy {
  createScriptURL(url: string): string;
}

const { trustedTypes } = globalThis as { trustedTypes?: { createPolicy(name: string, rules: Policy): Policy } };
let policy: Policy | undefined;
let script: URL | undefined;

/** Starts the playground's worker. Rejects if the page is not allowed to. */
export async function startWorker(): Promise<Worker> {
  const located = script ?? (await locateScript());
  script ??= located;
  const { href, origin } = script;
  // Firefox would not throw, but log an error in the embedding page's console.
  if (origin !== globalThis.origin) throw new TypeError(`cannot start a worker from another origin: ${href}`);
  const rules: Policy = {
    createScriptURL(url) {
      if (url !== href) throw new TypeError(`not the playground's worker: ${url}`);
      return url;
    },
  };
  policy ??= trustedTypes?.createPolicy(POLICY, rules) ?? rules;
  return new Worker(policy.createScriptURL(href), { type: 'module' });
}

async function locateScript(): Promise<URL> {
  // Not a static import: that would read `import.meta.url` on load, and a bundle that is no ES module has none.
  const file = (await fromBundler('worker')) ?? (await import('./worker.ts?worker&url')).default;
  const isContents = file instanceof Uint8Array;
  return new URL(isContents ? URL.createObjectURL(new Blob([file], { type: 'text/javascript' })) : file, location.href);
}
