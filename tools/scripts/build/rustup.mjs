// Chooses the compiler. The debugger depends on its details, so the scripts prefer the version that is tested.
// A rust-toolchain.toml could not fall back to the user's Rust where that version cannot be downloaded.

import { ask, run } from './run.mjs';
import { print, step } from './step.mjs';

const INSTALL = ['--profile', 'minimal', '--target', 'wasm32-unknown-unknown', '--no-self-update'];
const INSTALL_MS = 20 * 60_000;

/** Asks without letting rustup download a toolchain unseen. @type {(program: string, ...args: string[]) => string} */
const probe = (program, ...args) => ask(program, args, { RUSTUP_AUTO_INSTALL: '0' }) ?? '';

/** Whether the `rustc` on the path is the one that rustup selects. */
export function isFromRustup() {
  const selected = probe('rustup', 'which', 'rustc');
  return selected !== '' && probe(selected, '--print', 'sysroot') === probe('rustc', '--print', 'sysroot');
}

/**
 * Makes the commands that follow use Rust `tested`, if rustup can provide it and the user has not chosen another.
 *
 * @param {string} tested A version without a patch number.
 * @returns {Promise<void>}
 */
export async function preferRust(tested) {
  const [, own] = probe('rustc', '--version').split(' ');
  if (!own || own.startsWith(`${tested}.`)) return;
  await step('Rust', async (note) => {
    const keepOwn = (/** @type {string} */ reason) =>
      note(`using ${own} instead of the tested ${tested}, because ${reason}`);
    if (!isFromRustup()) return keepOwn('it does not come from rustup');
    if (process.env.RUSTUP_TOOLCHAIN || /overrid/.test(probe('rustup', 'show', 'active-toolchain')))
      return keepOwn('you have selected it');
    // For rustup, 1.95 and 1.95.0 are two toolchains.
    const find = () => [tested, `${tested}.0`].find((name) => probe('rustc', `+${name}`, '--version'));
    if (!find()) {
      if (process.env.RUSTUP_AUTO_INSTALL === '0') return keepOwn('downloads are off (RUSTUP_AUTO_INSTALL=0)');
      print(`Installing Rust ${tested} beside your ${own}, with up to 700 MB. RUSTUP_AUTO_INSTALL=0 refuses this.\n`);
      await run('rustup', ['toolchain', 'install', tested, ...INSTALL], { timeoutMs: INSTALL_MS }).catch(() => {});
    }
    const toolchain = find();
    if (!toolchain) return keepOwn(`\`rustup toolchain install ${tested}\` failed`);
    process.env.RUSTUP_TOOLCHAIN = toolchain;
    note(`using the tested ${tested}`);
  });
}

/** Advice on adding something to the Rust that is in use. @type {(kind: 'target' | 'component', names: string) => string} */
export function howToAdd(kind, names) {
  if (!isFromRustup()) return `install your system's package for ${names}, or Rust from https://rustup.rs`;
  const chosen = process.env.RUSTUP_TOOLCHAIN;
  return `run \`rustup ${kind} add ${names}${chosen ? ` --toolchain ${chosen}` : ''}\``;
}
