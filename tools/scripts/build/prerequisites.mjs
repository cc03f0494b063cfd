// What the user must have installed before anything can be set up.

import { readFileSync } from 'node:fs';
import { nodeAdvice } from '../../../bin/node-version.mjs';
import { at } from './paths.mjs';
import { ask } from './run.mjs';
import { activeRust, addToRust, howToAdd, isFromRustup, preferRust } from './rustup.mjs';
import { Missing, step } from './step.mjs';

/** Whether dotted version `have` is at least `want`. */
function atLeast(have, want) {
  const parse = (version) => version.split('.').map((part) => Number.parseInt(part, 10));
  const [a, b] = [parse(have), parse(want)];
  for (let i = 0; i < b.length; i++) {
    if ((a[i] ?? 0) !== b[i]) return (a[i] ?? 0) > b[i];
  }
  return true;
}

export function requireNode() {
  const { engines } = JSON.parse(readFileSync(at('package.json'), 'utf8'));
  const advice = nodeAdvice(process.versions.node, engines.node);
  if (advice) throw new Missing(`The build cannot start, because ${advice} from https://nodejs.org.`);
  if (ask('npm', ['--version']) === undefined) {
    throw new Missing('npm was not found: install it (it comes with Node from https://nodejs.org).');
  }
}

/** @type {string} The oldest supported Rust, which CI uses, without a patch number. */
export const RUST_VERSION = /rust-version = "([\d.]+)"/.exec(readFileSync(at('Cargo.toml'), 'utf8'))[1];

/**
 * Whether the output of `rustc --version` names a later minor version than `RUST_VERSION`.
 *
 * @type {(version: string) => boolean}
 */
export const isNewerRust = (version) => !atLeast(RUST_VERSION, /\d+\.\d+/.exec(version)?.[0] ?? RUST_VERSION);

/**
 * The debug engine depends on the compiler's symbols and DWARF, so a new Rust is most likely to break that part.
 *
 * @type {(cause: unknown, version: string) => Missing}
 */
export const debugEngineFailure = (cause, version) =>
  new Missing(
    `The debug engine could not be built with Rust ${version.split(' ')[1]}, so Debug this, Step through and breakpoints in Rust ` +
      `are missing, while \`npm start\` serves everything else; Rust ${RUST_VERSION} is known to build it.`,
    { cause },
  );

export async function requireRust() {
  const want = RUST_VERSION;
  await preferRust(want);
  const have = activeRust();
  if (have === undefined) {
    throw new Missing(`Rust was not found: install Rust ${want} or newer from https://rustup.rs.`);
  }
  if (!atLeast(have, want)) {
    const how = isFromRustup() ? 'by `rustup update stable`' : 'from https://rustup.rs';
    throw new Missing(`Rust ${have} is too old: install Rust ${want} or newer, for example ${how}.`);
  }
  // On Windows the linker is not on the path. rustc finds it, or says what to install.
  if (process.platform !== 'win32' && ask('cc', ['--version']) === undefined) {
    const how =
      process.platform === 'darwin' ? '`xcode-select --install`' : 'on Debian: `apt-get install gcc libc6-dev`';
    throw new Missing(`No C linker was found: install one (${how}).`);
  }
  if (isNewerRust(have))
    process.once('exit', (code) => {
      if (code !== 0) console.error(`This ran with Rust ${have}. The project is tested with Rust ${want}.`);
    });
}

/** The tests use shell scripts, signals and symbolic links. */
export function requireUnix() {
  if (process.platform !== 'win32') return;
  throw new Missing('On Windows the tests need WSL: install it with `wsl --install`, and clone the repository there.');
}

/** What the checks need beyond a compiler: rustup's minimal profile leaves it out. */
export async function ensureRustComponents() {
  const missing = () =>
    ['rustfmt', 'clippy'].filter((name) => ask('cargo', [name.replace('rust', ''), '--version']) === undefined);
  if (missing().length === 0) return;
  await step('rustfmt and clippy', async (note) => {
    const cause = isFromRustup() && (await addToRust('component', missing()));
    if (missing().length > 0) {
      const names = missing().join(' ');
      throw new Missing(`${names} could not be installed: ${howToAdd('component', names)}.`, { cause });
    }
    note('installed');
  });
}
