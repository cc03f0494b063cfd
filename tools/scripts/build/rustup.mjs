// Chooses the compiler. The debugger depends on its details, so the scripts use the tested Rust if it is complete, can be
// installed or can be given its target. Otherwise they keep the user's Rust and say why.
// A rust-toolchain.toml could not fall back like that.

import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { ask, run } from './run.mjs';
import { Missing, print, step } from './step.mjs';

export const TRIPLE = 'wasm32-unknown-unknown';

/** Followed by a process id, it names a file in rustup's home folder. */
const MARKER = 'raft-playground-installing-';

/** Without this, rustup downloads a missing default toolchain unasked. */
const NO_AUTO_INSTALL = { RUSTUP_AUTO_INSTALL: '0' };

/** @type {(program: string, ...args: string[]) => string} */
const probe = (program, ...args) => ask(program, args, NO_AUTO_INSTALL) ?? '';

const rustupHome = () => probe('rustup', 'show', 'home');

/** The version of the Rust on the path, if its `rustc` and `cargo` both run. */
export const activeRust = () => (probe('cargo', '--version') ? probe('rustc', '--version').split(' ')[1] : undefined);

/** Whether the `rustc` on the path is the one that rustup selects. */
export function isFromRustup() {
  const selected = probe('rustup', 'which', 'rustc');
  return selected !== '' && probe(selected, '--print', 'sysroot') === probe('rustc', '--print', 'sysroot');
}

/**
 * Chooses the Rust of the commands that follow.
 *
 * @param {string} tested A version without a patch number.
 * @returns {Promise<void>}
 */
export async function preferRust(tested) {
  const own = activeRust();
  if (own ? isVersion(own, tested) : !rustupHome()) return;
  let outcome = `using the tested ${tested}`;
  try {
    if (own && !isFromRustup()) throw new Missing('Your Rust does not come from rustup.');
    const selected = selectedByUser();
    if (selected && own) throw new Missing('You have selected it.');
    if (selected)
      throw new Missing(
        `You have selected ${selected}: run \`rustup toolchain uninstall ${selected}\` if it is there, and install it.`,
      );
    // This is outside a step, whose status line would overwrite rustup's progress.
    switchTo(findComplete(tested) ?? (await withRustupLock(() => install(tested))), tested);
  } catch (error) {
    const reason = error instanceof Error ? error.message : error;
    if (!own) throw new Missing(`No working Rust was found. ${reason}`);
    outcome = `using ${own} instead of the tested ${tested}. ${reason}`;
  }
  if (!activeRust())
    throw new Missing(
      `Rust ${tested} is installed, but rustup's \`cargo\` and \`rustc\` are not on the path: add their folder to PATH.`,
    );
  await step('Rust', (note) => note(outcome));
}

/** @type {(full: string | undefined, version: string) => boolean} */
const isVersion = (full, version) => full?.startsWith(`${version}.`) ?? false;

/**
 * Makes an installed toolchain the active one, or changes nothing and throws `Missing`.
 *
 * @param {string} name
 * @param {string} version
 */
function switchTo(name, version) {
  process.env.RUSTUP_TOOLCHAIN = name;
  const active = activeRust();
  if (!active || isVersion(active, version)) return;
  // Only rustup's proxies read that variable, and the path may have another toolchain's own folder instead.
  const { PATH } = process.env;
  process.env.PATH = dirname(probe('rustup', 'which', 'rustc', '--toolchain', name)) + delimiter + PATH;
  if (isVersion(activeRust(), version)) return;
  process.env.PATH = PATH;
  delete process.env.RUSTUP_TOOLCHAIN;
  throw new Missing(`rustup could not switch to ${name}.`);
}

/** The toolchain that a variable or an override names. A default is not a choice for this project. */
const selectedByUser = () =>
  process.env.RUSTUP_TOOLCHAIN || /^(\S+) .*overrid/.exec(probe('rustup', 'show', 'active-toolchain'))?.[1];

/** For rustup, 1.100 and 1.100.1 are two toolchains. @param {string} version */
function installedNames(version) {
  const lines = probe('rustup', 'toolchain', 'list').split('\n');
  return lines.map((line) => line.replace(/-.*/, '')).filter((name) => name === version || isVersion(name, version));
}

/** The targets of a toolchain, or none if it is broken. rustup lists none after an interrupted install. @param {string} name */
function targetsOf(name) {
  const runs = (/** @type {string} */ program) => {
    const path = probe('rustup', 'which', program, '--toolchain', name);
    return path && probe(path, '--version');
  };
  return runs('rustc') && runs('cargo') ? probe('rustup', 'target', 'list', '--installed', '--toolchain', name) : '';
}

/** @param {string} version */
const findComplete = (version) => installedNames(version).find((name) => targetsOf(name).includes(TRIPLE));

/** Installs a version, or only its missing target, and resolves to the toolchain's name. @param {string} version */
async function install(version) {
  const names = installedNames(version);
  const name = names.find(targetsOf);
  const broken = (toolchain = version) =>
    new Missing(`Rust ${toolchain} is incomplete: run \`rustup toolchain uninstall ${toolchain}\`, and try again.`);
  // rustup would repair it with its default profile, which is twice as large, or not at all.
  if (!name && names.length > 0) throw broken(names[0]);

  const what = name ? `the WebAssembly target of Rust ${name}` : `Rust ${version}`;
  const refusal = downloadRefusal();
  if (refusal) throw new Missing(`Downloads are off (${refusal}), and ${what} is not installed.`);
  print(`Installing ${what}${name ? '' : ', with up to 700 MB'}. RUSTUP_AUTO_INSTALL=0 refuses this.\n`);
  const args = name
    ? ['target', 'add', TRIPLE, '--toolchain', name]
    : ['toolchain', 'install', version, '--profile', 'minimal', '--target', TRIPLE, '--no-self-update'];
  await run('rustup', args, { inherit: true, env: NO_AUTO_INSTALL }).catch(() => {
    throw new Missing(
      `rustup could not install ${what}: see its error above. RUSTUP_AUTO_INSTALL=0 skips the download.`,
    );
  });
  const complete = findComplete(version);
  if (!complete) throw broken(name);
  return complete;
}

/** How the user has turned downloads off, if they have. As in rustup, the variable overrides the setting. */
function downloadRefusal() {
  const variable = process.env.RUSTUP_AUTO_INSTALL;
  if (variable) return variable === '0' ? 'RUSTUP_AUTO_INSTALL=0' : undefined;
  // No command of rustup prints this setting.
  const settings = join(rustupHome(), 'settings.toml');
  const isOff = existsSync(settings) && /^auto_install *= *"disable"/m.test(readFileSync(settings, 'utf8'));
  return isOff ? '`rustup set auto-install disable`' : undefined;
}

/**
 * Does work that installs with rustup, or throws `Missing` if another command is doing so. rustup has no lock, and two installs at
 * once can break a toolchain. Each command writes its marker before it looks for others, so two never both go ahead.
 *
 * @template T
 * @param {() => Promise<T>} work
 * @returns {Promise<T>}
 */
async function withRustupLock(work) {
  const home = rustupHome();
  const own = MARKER + process.pid;
  writeFileSync(join(home, own), '');
  try {
    for (const other of readdirSync(home).filter((name) => name.startsWith(MARKER) && name !== own)) {
      const pid = Number(other.slice(MARKER.length));
      if (isRunning(pid))
        throw new Missing(
          `Another command (process ${pid}) is installing with rustup: try again when it has finished.`,
        );
      rmSync(join(home, other), { force: true });
    }
    return await work();
  } finally {
    rmSync(join(home, own), { force: true });
  }
}

/** @param {number} pid */
function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code === 'EPERM';
  }
}

/**
 * Adds targets or components to the Rust that is in use, and resolves to the error if that fails.
 * It throws `Missing` while another command installs, because nothing else should be tried then.
 *
 * @type {(kind: 'target' | 'component', names: string[], options?: { timeoutMs: number }) => Promise<unknown>}
 */
export const addToRust = (kind, names, options) =>
  withRustupLock(() => run('rustup', [kind, 'add', ...names], options)).then(
    () => undefined,
    (error) => (error instanceof Missing ? Promise.reject(error) : error),
  );

/** Advice on adding something to the Rust that is in use. @type {(kind: 'target' | 'component', names: string) => string} */
export function howToAdd(kind, names) {
  if (!isFromRustup()) return `install your system's package for ${names}, or Rust from https://rustup.rs`;
  const chosen = process.env.RUSTUP_TOOLCHAIN;
  return `run \`rustup ${kind} add ${names}${chosen ? ` --toolchain ${chosen}` : ''}\``;
}
