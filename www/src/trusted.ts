// Trusted Types: under a policy that asks for them, a script's address must come from one checked place, which is here.

import painter from './panels/diagram/painter-worker.ts?worker&url';
import measure from './panels/metrics/measure-worker.ts?worker&url';
import kind from './state/file-kind-worker.ts?worker&url';
import press from './ui/figure/press-worker.ts?worker&url';
import workshop from './worker/main.ts?worker&url';

/** What a Content-Security-Policy calls it. */
export const POLICY = 'raft-playground';

/** The only scripts that are ever started by their address. */
const WORKERS = { kind, measure, painter, press, workshop } as const;
type Name = keyof typeof WORKERS;

/** As much of the browser's interface as is used; where it is missing, an address is a string. */
interface TrustedTypes {
  createPolicy(name: string, rules: { createScriptURL(url: string): string }): { createScriptURL(url: string): string };
}

const { trustedTypes } = globalThis as { trustedTypes?: TrustedTypes };
let policy: { createScriptURL(url: string): string } | undefined;

/** Starts one of the playground's own workers. Throws where the page may not have it. */
export function startWorker(name: Name): Worker {
  const address = addressOf(name);
  // Firefox would not throw, but complain in the console of somebody else's page.
  if (new URL(address).origin !== globalThis.origin) throw new TypeError(`no worker from another origin: ${address}`);
  policy ??= trustedTypes?.createPolicy(POLICY, { createScriptURL: ours }) ?? { createScriptURL: ours };
  return new Worker(policy.createScriptURL(address), { type: 'module' });
}

function addressOf(name: Name): string {
  return new URL(WORKERS[name], import.meta.url).href;
}

function ours(url: string): string {
  const isOurs = (Object.keys(WORKERS) as Name[]).some((name) => url === addressOf(name));
  if (!isOurs) throw new TypeError(`no worker of ours: ${url}`);
  return url;
}
