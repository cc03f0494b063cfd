// Under a Content-Security-Policy that requires Trusted Types, a worker's URL must come from a named policy.

import script from './worker.ts?worker&url';

/** The name to allow in `trusted-types`. */
export const POLICY = 'raft-playground';

interface Policy {
  createScriptURL(url: string): string;
}

const { trustedTypes } = globalThis as { trustedTypes?: { createPolicy(name: string, rules: Policy): Policy } };
let policy: Policy | undefined;

/** Starts the playground's worker. Throws if the page is not allowed to. */
export function startWorker(): Worker {
  const { href, origin } = new URL(script, import.meta.url);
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
