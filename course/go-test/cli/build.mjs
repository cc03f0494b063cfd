// Compiles a lab's tests with the overlay.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runChild } from './children.mjs';
import { GoTestError, UnusableGoError } from './errors.mjs';
import { hookOverlay } from './hook.mjs';
import { linearizabilityOverlay } from './linearizability.mjs';
import { runtimeOverlay, writeOverlay } from './overlay.mjs';
import { processOverlay } from './process.mjs';
import { selectTests } from './seed.mjs';
import { DOWNLOADED_VERSION } from './toolchain.mjs';

/** @import { Lab } from './lab.mjs' */
/** @import { Overlay } from './overlay.mjs' */
/** @import { Go } from './toolchain.mjs' */

/** With their imports, these include every package that is patched. */
const PATCHED_PACKAGES = ['testing', 'os/signal', 'math/rand/v2', 'crypto/rand'];

/**
 * @param {Go} go
 * @param {Lab} lab
 * @param {string} folder A temporary folder.
 * @param {string} [pattern] Selects tests as `go test -run` does.
 * @returns {Promise<{ binary: string, tests: string[], subtests: Map<string, string[]> }>}
 */
export async function build(go, lab, folder, pattern) {
  const binary = join(folder, 'raft.test');
  const args = ['test', '-c', '-vet=off', '-ldflags=-s -w', '-o', binary];
  const error = await runGo(go, args, { lab, folder, overlay: labOverlay(lab) });
  if (error === undefined) return { binary, ...(await selectTests(binary, join(folder, 'list'), pattern)) };
  const required = /requires go >= (\S+)/.exec(error)?.[1];
  if (required) {
    const problem = `go.mod requires Go ${required}, which is newer than ${go.version}`;
    const canDownload = `go${required}`.localeCompare(DOWNLOADED_VERSION, 'en', { numeric: true }) <= 0;
    throw canDownload
      ? new UnusableGoError(problem)
      : new GoTestError(`${problem}. Install it from https://go.dev/dl/`);
  }
  const patchError = await runGo(go, ['build', ...PATCHED_PACKAGES], {
    lab: { raft: folder, module: undefined },
    folder,
  });
  if (patchError !== undefined)
    throw new UnusableGoError(`go-test cannot patch ${go.version}: ${/^[^#].*/m.exec(patchError)?.[0]}`);
  // Without the hook, an error is the lab's own.
  const ownError = await runGo(go, args, { lab, folder });
  if (ownError !== undefined) throw new GoTestError(`the lab does not compile. Fix this error first:\n\n${ownError}`);
  throw new GoTestError(
    `the lab compiles, but not with the additions of go-test. If you have changed labrpc or the tester, restore the course's version.\n\n${error}`,
  );
}

/**
 * Runs Go in the lab with the simulated runtime, and returns its error, if any.
 *
 * @param {Go} go
 * @param {string[]} args
 * @param {{ lab: Pick<Lab, 'raft' | 'service' | 'module' | 'gopath'>, folder: string, overlay?: Overlay, env?: NodeJS.ProcessEnv }} options
 * @returns {Promise<string | undefined>}
 */
export async function runGo(go, [verb = '', ...args], { lab, folder, overlay = new Map(), env }) {
  const file = writeOverlay(new Map([...runtimeOverlay(go), ...overlay]), join(folder, 'overlay'));
  const flags = ['-tags=faketime', `-overlay=${file}`];
  const { code, errorFile } = await runChild(go.command, [verb, ...flags, ...args], {
    folder: join(folder, 'go'),
    cwd: lab.service ?? lab.raft,
    env: {
      GOTOOLCHAIN: 'local',
      GOROOT: go.root,
      CGO_ENABLED: '0',
      // This replaces the user's flags: -race cannot work, and -mod=mod would edit go.mod.
      GOFLAGS: '-buildvcs=false',
      GO111MODULE: lab.module === undefined ? 'off' : 'on',
      // Relative imports work only outside GOPATH.
      ...(lab.module === undefined && { GOPATH: lab.gopath ?? join(folder, 'gopath') }),
      ...env,
    },
  });
  return code === 0 ? undefined : readFileSync(errorFile, 'utf8').trim();
}

/** @type {(lab: Lab) => Overlay} */
function labOverlay(lab) {
  const overlay = new Map([...hookOverlay(lab), ...linearizabilityOverlay(lab)]);
  return lab.layout === '2026' ? new Map([...overlay, ...processOverlay(lab, overlay)]) : overlay;
}
