// Makes a copy of the lab's labrpc call the hook in course/go-test/cli/hook.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { GoTestError } from './errors.mjs';
import { replaceOnce } from './overlay.mjs';

/** @import { Lab } from './lab.mjs' */
/** @import { Overlay } from './overlay.mjs' */

const HOOK = fileURLToPath(new URL('./hook', import.meta.url));
const ADVICE = "Restore labrpc from the course's repository";

/**
 * What is patched, its anchor and the replacement, which keeps the line numbers.
 *
 * @type {[string, RegExp, string][]}
 */
const PATCHES = [
  ['ClientEnd.Call', /^(func \(\w+ \*ClientEnd\)) Call\(/m, '$1 unhookedCall('],
  ['MakeService', /^func MakeService\((\w+) [^)]+\) \*Service \{/m, '$& hookService($1);'],
  ['Network.DeleteServer', /^func \(\w+ \*Network\) DeleteServer\((\w+) [^)]+\) \{/m, '$& defer hookDelete($1);'],
  ['Network.Enable', /^func \(\w+ \*Network\) Enable\((\w+) [^,]+, (\w+) bool\) \{/m, '$& defer hookEnable($1, $2);'],
  [
    'Service.dispatch',
    /^func \(\w+ \*Service\) dispatch\((\w+) string[^{]+\{/m,
    '$& numberedMethod := $1; $1 = hookMethodName($1);',
  ],
  ['call of a handler', /^([ \t]*)([\w.]+)\.Call\((?=\[\]reflect\.Value\{)/m, '$1hookHandler(numberedMethod, $2, '],
];

/** The oldest labs have no such function. */
const CLEANUP = /^func \(\w+ \*Network\) Cleanup\(\) \{/m;
/** The hook needs this one only to tell Raft groups apart. */
const CONNECT = /^func \(\w+ \*Network\) Connect\((\w+) [^,]+, (\w+) [^)]+\) \{/m;

/** @type {(lab: Pick<Lab, 'labrpc' | 'service'>) => Overlay} */
export function hookOverlay({ labrpc, service }) {
  const file = join(labrpc, 'labrpc.go');
  if (!existsSync(file)) throw new GoTestError(`${file} is missing. ${ADVICE}`);
  let text = readFileSync(file, 'utf8');
  for (const [name, anchor, replacement] of PATCHES)
    text = replaceOnce(text, anchor, replacement, `${file} was changed: its ${name} was not found. ${ADVICE}`);
  if (service && !CONNECT.test(text))
    throw new GoTestError(`${file} was changed: its Network.Connect was not found. ${ADVICE}`);
  text = text.replace(CLEANUP, '$& hookCleanup();');
  const overlay = new Map([[file, service ? text.replace(CONNECT, '$& hookConnect($1, $2);') : text]]);
  for (const name of readdirSync(HOOK).filter((name) => /^\w+\.go$/.test(name)))
    overlay.set(join(labrpc, `hook_${name}`), readFileSync(join(HOOK, name), 'utf8'));
  return overlay;
}
