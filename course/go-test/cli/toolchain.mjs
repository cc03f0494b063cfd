// Finds the user's Go, and lets it download a tested one if go-test cannot use it.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, symlinkSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { runChild } from './children.mjs';
import { GoTestError, UnusableGoError } from './errors.mjs';

/** @typedef {{ command: string, root: string, version: string, minor: number }} Go */

/** The versions that course/go-test/cli/runtime/patches.json was tested with. */
const OLDEST_MINOR = 24;
const NEWEST_MINOR = 27;
export const SUPPORTED = `Go 1.${OLDEST_MINOR} to 1.${NEWEST_MINOR}`;
export const DOWNLOADED_VERSION = 'go1.27.3';
const OLDEST_MINOR_THAT_DOWNLOADS = 21;
const ADVICE = `Install ${SUPPORTED} from https://go.dev/dl/, and put it first on your PATH`;

/** @type {(version: string) => number} */
const minorOf = (version) => Number(/\bgo1\.(\d+)/.exec(version)?.[1]);

/** @type {(command?: string) => Go} */
export function findGo(command = 'go') {
  if (process.platform === 'win32') throw new GoTestError('go-test does not run on Windows itself. Run it in WSL');
  const [root = '', version = ''] = goEnv(command, ['GOROOT', 'GOVERSION'], { GOTOOLCHAIN: 'local' });
  const minor = minorOf(version);
  if (minor >= OLDEST_MINOR_THAT_DOWNLOADS) return { command, root, version, minor };
  throw new GoTestError(`go-test does not support ${version || 'Go 1.15 or older'}. ${ADVICE}`);
}

/**
 * The user's Go, if it is tested or newer. This never downloads.
 *
 * @type {() => Go | undefined}
 */
export function supportedGo() {
  try {
    const go = findGo();
    return go.minor >= OLDEST_MINOR ? go : undefined;
  } catch (error) {
    if (error instanceof GoTestError) return undefined;
    throw error;
  }
}

/**
 * Calls `use` with the user's Go. If that Go proves unusable, calls it with a tested one.
 *
 * @template T
 * @param {Go} own
 * @param {{ folder: string, notify: (notice: string) => void }} options `folder` is a temporary one.
 * @param {(go: Go) => Promise<T>} use
 * @returns {Promise<T>}
 */
export async function withUsableGo(own, { folder, notify }, use) {
  // Go answers exactly this command without switching to another toolchain.
  const [setting = ''] = goEnv(own.command, ['GOTOOLCHAIN']);
  const [chosen = ''] = setting.split('+');
  let problem = `go-test cannot simulate ${own.version}`;
  if (own.minor > NEWEST_MINOR) notify(`${own.version} is untested: go-test was tested with ${SUPPORTED}. Trying it.`);
  try {
    if (own.minor >= OLDEST_MINOR) {
      const result = await use(own);
      if (chosen.startsWith('go') && chosen !== own.version.split(' ')[0])
        notify(
          `Using ${own.version}, the first Go on your PATH. GOTOOLCHAIN=${setting} only chooses what to download if that Go cannot be used.`,
        );
      return result;
    }
  } catch (error) {
    if (!(error instanceof UnusableGoError)) throw error;
    problem = error.message;
  }

  const isChosenTested = minorOf(chosen) >= OLDEST_MINOR && minorOf(chosen) <= NEWEST_MINOR;
  const version = isChosenTested && chosen !== own.version ? chosen : DOWNLOADED_VERSION;
  if (version === own.version) throw new GoTestError(`${problem}.\n${ADVICE}`);
  if (/^local$|path$/.test(setting))
    throw new GoTestError(
      `${problem}, and GOTOOLCHAIN=${setting} forbids a download.\n${ADVICE}. Or set GOTOOLCHAIN=auto, and Go downloads ${version}`,
    );

  // Go refuses an overlay below its module cache, but not through a link. A new path would recompile the standard library.
  const root = resolve(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'raft-playground/toolchains', version);
  const go = { command: join(root, 'bin/go'), root, version, minor: minorOf(version) };
  if (existsSync(go.command)) notify(`${problem}. Using ${version}.`);
  else {
    notify(`${problem}. Go now downloads ${version} into its module cache, once. Your own Go stays as it is.`);
    link(await download(own, version, folder), root);
  }
  return use(go);
}

/** @type {(command: string, names: string[], env?: NodeJS.ProcessEnv) => string[]} */
function goEnv(command, names, env) {
  const result = spawnSync(command, ['env', ...names], { cwd: '/', env: { ...process.env, ...env }, encoding: 'utf8' });
  if (result.error) throw new GoTestError(`go-test needs Go, but found no "go" command. ${ADVICE}`);
  if (result.status !== 0) throw new GoTestError(`"go env" failed: ${result.stderr.trim()}\n${ADVICE}`);
  return result.stdout.split('\n');
}

/**
 * Go uses the user's proxy and checksum settings.
 *
 * @type {(own: Go, version: string, folder: string) => Promise<string>} Resolves to the toolchain's GOROOT.
 */
async function download(own, version, folder) {
  const { code, outputFile, errorFile } = await runChild(own.command, ['env', 'GOROOT', 'GOVERSION'], {
    folder: join(folder, 'download'),
    cwd: '/',
    // Old labs are run with GO111MODULE=off, with which Go ignores GOTOOLCHAIN.
    env: { GOTOOLCHAIN: version, GO111MODULE: 'on' },
  });
  const [root = '', received = ''] = readFileSync(outputFile, 'utf8').split('\n');
  if (code === 0 && minorOf(received) === minorOf(version)) return root;
  throw new GoTestError(`Go could not download ${version}. ${ADVICE}\n\n${readFileSync(errorFile, 'utf8')}`.trim());
}

/**
 * Replaces a link atomically, since two commands may run at once.
 *
 * @type {(target: string, path: string) => void}
 */
function link(target, path) {
  try {
    mkdirSync(dirname(path), { recursive: true });
    symlinkSync(target, `${path}.${process.pid}`);
    renameSync(`${path}.${process.pid}`, path);
  } catch (error) {
    const { message } = /** @type {Error} */ (error);
    throw new GoTestError(`cannot link to the downloaded Go: ${message}. Set XDG_CACHE_HOME to a writable folder`);
  }
}
