// The engine and the workshop: Rust to wasm, wasm to glue, glue and optimised wasm to www/src/generated.

import {
  appendFileSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { generated, root, target } from './paths.mjs';
import { debugEngineFailure } from './prerequisites.mjs';
import { ask, run, runTool } from './run.mjs';
import { TRIPLE } from './rustup.mjs';
import { fingerprint, isCurrent, rebuild } from './stamp.mjs';
import { step, together } from './step.mjs';

const INPUTS = [
  'Cargo.toml',
  'Cargo.lock',
  'raft-core/Cargo.toml',
  'raft-core/src',
  'raft-sim/Cargo.toml',
  'raft-sim/src',
  'raft-wasm/Cargo.toml',
  'raft-wasm/src',
  'raft-node-wasm/Cargo.toml',
  'raft-node-wasm/src',
  'tools/xtask',
  'tools/scripts/build/wasm.mjs',
];

/**
 * The wasm modules. `stem` names the wasm file and its types, `glue` the script that instantiates it; the cargo profile, its
 * `overrides` and the runs of wasm-opt say whether it is to be small or fast.
 * A quick build uses `quickFeatures`, if given, instead of `features`, and copies the module `quickCopyOf` instead of compiling.
 *
 * In the workshop there is an engine, too: one with the consistency checkers, for the few clusters that need them.
 */
export const MODULES = [
  {
    name: 'engine',
    crate: 'raft-wasm',
    profile: 'small',
    // Less inlining than the default saves about 5% of the download, at no measurable cost.
    // The first run keeps the names of functions, and the second sorts by them: similar code compresses 3% better side by side.
    optimizerRuns: [
      ['-Oz', '--one-caller-inline-max-function-size=30', '-g'],
      ['--reorder-functions-by-name', '--strip-debug'],
    ],
    features: 'engine',
    quickFeatures: 'engine,workshop',
    stem: 'raft_wasm',
    glue: 'glue',
  },
  {
    name: 'workshop',
    crate: 'raft-wasm',
    profile: 'release',
    // The compiler has made it fast: after higher levels, which take much longer, simulator and explorer ran no faster.
    optimizerRuns: [['-O1']],
    features: 'engine,workshop',
    quickCopyOf: 'engine',
    stem: 'raft_workshop',
    glue: 'workshop-glue',
  },
  {
    name: 'node',
    crate: 'raft-node-wasm',
    profile: 'small',
    // `RaftNode` is meant for other people's pages. A profile of its own would compile the macros and their dependencies again.
    overrides: ['opt-level="z"'],
    optimizerRuns: [['-Oz', '--one-caller-inline-max-function-size=30']],
    features: '',
    stem: 'raft_node',
    glue: 'node-glue',
  },
];

/** The engine for a browser's debugger. Visitors download it only when they step into Rust. */
export const DEBUG = { name: 'debug', stem: 'raft_debug', glue: 'debug-glue' };

/**
 * The debug engine's overrides of the `quick` profile: a profile of its own would compile every dependency again. `raft-core` is
 * never optimised, because optimised code has no call stack to speak of and loses half its lines.
 */
const DEBUG_OVERRIDES = [
  'package.raft-core.opt-level=0',
  'package.raft-core.debug="full"',
  'package.raft-wasm.strip=false',
];
/** In a quick build, the other two crates are unoptimised too, because that compiles fastest. */
const FAST_TO_COMPILE = ['package.raft-sim.opt-level=0', 'package.raft-wasm.opt-level=0'];
/**
 * In a release, all other code is small. At the levels 2 and 3, `raft-sim` would compile its own copies of the core's generic
 * methods, such as `compact`, and those would have no lines.
 */
const SMALL = ['opt-level="z"', 'codegen-units=1', 'incremental=false'];

const outputsOf = ({ stem, glue }) => [`${stem}_bg.wasm`, `${stem}.d.ts`, `${glue}.js`, `${glue}.d.ts`];

/**
 * Paths of this machine that panic messages would otherwise carry, and what stands there instead. Only DWARF names the checkout,
 * so a quick build leaves that path alone for the debugger.
 */
function remapping(quick) {
  const pairs = quick ? [] : [[root, '/raft-playground']];
  const registry = join(process.env.CARGO_HOME ?? join(homedir(), '.cargo'), 'registry/src');
  if (existsSync(registry)) {
    for (const name of readdirSync(registry)) pairs.push([join(registry, name), '/crates']);
  }
  const sysroot = ask('rustc', ['--print', 'sysroot']);
  pairs.push([join(sysroot, 'lib/rustlib/src/rust'), '/rust']);
  return pairs.map(([from, to]) => `--remap-path-prefix=${from}=${to}`);
}

/**
 * The arguments and environment with which `cargo <subcommand>` builds for wasm.
 *
 * @param {BuildOptions & { debug?: boolean }} [options] `debug`: for the debug module.
 */
export function wasmCargo({ quick = false, debug = false } = {}) {
  const user = (process.env.RUSTFLAGS ?? '').split(' ').filter(Boolean);
  // Nothing recurses deeply; the default stack of 1 MiB would be most of what a small cluster needs.
  // Less optimised code has larger stack frames.
  const stack = quick || debug ? [] : ['-C', 'link-arg=-zstack-size=262144'];
  const flags = [...user, ...stack, ...remapping(quick)];
  return {
    args: ['--target', TRIPLE, '--target-dir', target],
    env: { CARGO_ENCODED_RUSTFLAGS: flags.join('\x1f') },
  };
}

/** Downloads the crates first: their place on disk must be known before the build can hide it. */
export const fetchCrates = () =>
  step('Rust crates', async (note) => {
    await run('cargo', ['fetch']);
    note('ready');
  });

/**
 * @typedef {object} BuildOptions
 * @property {boolean} [quick] Build with the `quick` profile and without wasm-opt, and compile only once: the engine and the
 *   workshop are then the same module. Runs are the same, and the modules are larger and slower.
 * @property {boolean} [withoutDebug] Leave the debug engine to a later `buildDebugModule`.
 */

/**
 * Builds every module.
 *
 * @param {BuildOptions} [options]
 */
export async function buildWasm({ quick = false, withoutDebug = false } = {}) {
  const print = printOf(quick);
  const modules = MODULES.map((module) => () => buildModule(module, print, quick));
  const debugModule = async () => withoutDebug || buildDebugModule(quick);
  const needsXtask = !MODULES.every(({ name }) => isCurrent(name, print, []));
  const buildXtask = async () => needsXtask && run('cargo', ['build', ...XTASK]);
  // Quick builds share one profile. They use all cores, but not all the time, so xtask is compiled beside them.
  if (quick) await together(() => inTurn([...modules, debugModule]), buildXtask);
  // An optimised module keeps one core busy, and Cargo builds one module of a profile at a time.
  else await together(...modules, () => inTurn([buildXtask, debugModule]));
}

/** @param {(() => Promise<unknown>)[]} works */
async function inTurn(works) {
  for (const work of works) await work();
}

/** Cargo's arguments that change a profile. @type {(profile: string, settings?: string[]) => string[]} */
const overriding = (profile, settings = []) =>
  settings.flatMap((setting) => ['--config', `profile.${profile}.${setting}`]);

const compiler = () => ask('rustc', ['-vV']);

/** A release also depends on the version of wasm-opt. */
const printOf = (quick) =>
  fingerprint(quick ? INPUTS : [...INPUTS, 'node_modules/binaryen/package.json'], [compiler(), quick]);

const draftOf = ({ name }) => join(target, 'glue', name);

const buildModule = (module, print, quick) =>
  step(`${module.name} (wasm)`, async (note) => {
    const { name, stem } = module;
    const outputs = outputsOf(module);
    const published = outputs.map((name) => join(generated, name));
    const sizes = () => (quick ? 'quick profile' : sizeOf(join(generated, `${stem}_bg.wasm`)));
    if (isCurrent(name, print, published)) return note(`ready, ${sizes()}`);

    await rebuild(name, print, async () => {
      const draft = draftOf(module);
      rmSync(draft, { recursive: true, force: true });
      const original = quick && MODULES.find((other) => other.name === module.quickCopyOf);
      if (original) copyModule(original, module);
      else await compileModule(module, quick);
      for (const file of outputs) publish(join(draft, file), join(generated, file));
    });
    note(`built, ${sizes()}`);
  });

/**
 * @param {(typeof MODULES)[number]} module
 * @param {boolean} quick
 */
async function compileModule(module, quick) {
  const { crate, optimizerRuns, stem, glue } = module;
  const features = (quick && module.quickFeatures) || module.features;
  const profile = quick ? 'quick' : module.profile;
  const { args, env } = wasmCargo({ quick });
  const chosen = ['--no-default-features', '--features', features];
  const overrides = quick ? [] : overriding(profile, module.overrides);
  await run('cargo', ['build', '--profile', profile, ...overrides, '-p', crate, ...chosen, ...args], { env });

  const built = join(target, TRIPLE, profile, `${crate.replaceAll('-', '_')}.wasm`);
  await xtask('bindgen', built, draftOf(module), stem, glue);
  if (quick) return;
  const wasm = join(draftOf(module), `${stem}_bg.wasm`);
  for (const passes of optimizerRuns) await runTool('wasm-opt', [...passes, wasm, '-o', wasm], { from: 'binaryen' });
}

/**
 * Drafts a module from the published files of another. The wasm names its imports after the original's stem, so in the glue
 * that name stays.
 *
 * @param {(typeof MODULES)[number]} original
 * @param {(typeof MODULES)[number]} copy
 */
function copyModule(original, copy) {
  const draft = draftOf(copy);
  mkdirSync(draft, { recursive: true });
  for (const [at, file] of outputsOf(original).entries())
    copyFileSync(join(generated, file), join(draft, outputsOf(copy)[at]));
  // Vite would emit one file for two equal ones, so the copy ends with an empty custom section that has its name.
  const name = Buffer.from(copy.stem);
  appendFileSync(join(draft, `${copy.stem}_bg.wasm`), Buffer.from([0, name.length + 1, name.length, ...name]));
  const types = join(draft, `${copy.glue}.d.ts`);
  writeFileSync(types, readFileSync(types, 'utf8').replaceAll(`./${original.stem}.js`, `./${copy.stem}.js`));
}

const DEBUG_OUTPUTS = [`${DEBUG.stem}_bg.wasm`, `${DEBUG.stem}_bg.wasm.map`, `${DEBUG.glue}.js`, `${DEBUG.glue}.d.ts`];

/** @param {boolean} quick */
export function isDebugModuleCurrent(quick) {
  const published = DEBUG_OUTPUTS.map((file) => join(generated, file));
  return isCurrent(DEBUG.name, printOf(quick), published);
}

/** @param {boolean} quick */
export const buildDebugModule = (quick) =>
  step('debug engine (wasm)', async (note) => {
    const { name } = DEBUG;
    const print = printOf(quick);
    if (isDebugModuleCurrent(quick)) return note('ready');

    const draft = draftOf(DEBUG);
    await rebuild(name, print, async () => {
      await compileDebugModule(draft, { quick, dwarf: false });
      for (const file of DEBUG_OUTPUTS) publish(join(draft, file), join(generated, file));
    });
    note('built');
  });

/** Where the debug engine with DWARF is. It names paths of this machine, so it stays out of www/src/generated and dist/. */
export const DWARF_FOLDER = join(target, 'glue', 'dwarf');

/**
 * The debug engine with the types and variables of `raft-core`. It is a quick build, which does not remap the paths of this
 * checkout, so a debugger finds the files.
 */
export const buildDwarfModule = () =>
  step('debug engine with DWARF', async (note) => {
    const print = printOf(true);
    const outputs = DEBUG_OUTPUTS.map((file) => join(DWARF_FOLDER, file));
    if (isCurrent('dwarf', print, outputs)) return note('ready');
    await rebuild('dwarf', print, () => compileDebugModule(DWARF_FOLDER, { quick: true, dwarf: true }));
    note('built');
  });

/**
 * @param {string} folder Receives the module, its map and its glue.
 * @param {{ quick: boolean, dwarf: boolean }} options
 */
async function compileDebugModule(folder, { quick, dwarf }) {
  const { args, env } = wasmCargo({ quick, debug: true });
  const chosen = ['-p', 'raft-wasm', '--no-default-features', '--features', 'debug'];
  const settings = [...DEBUG_OVERRIDES, ...(quick ? FAST_TO_COMPILE : SMALL)];
  const overrides = overriding('quick', settings);
  try {
    await run('cargo', ['build', '--profile', 'quick', ...overrides, ...chosen, ...args], { env });
    const built = join(target, TRIPLE, 'quick', 'raft_wasm.wasm');
    await xtask(dwarf ? 'bindgen-dwarf' : 'bindgen-debug', built, folder, DEBUG.stem, DEBUG.glue);
  } catch (cause) {
    throw debugEngineFailure(cause, compiler());
  }
}

export const XTASK = ['--profile', 'xtask', '-p', 'xtask'];
const xtask = (...args) => run('cargo', ['run', ...XTASK, '--', ...args]);

/** "812 kB, 240 kB gz": as a file, and as it travels. */
export function sizeOf(file) {
  const bytes = readFileSync(file);
  const kilobytes = (length) => `${(length / 1000).toFixed(0)} kB`;
  return `${kilobytes(bytes.length)}, ${kilobytes(gzipSync(bytes, { level: 9 }).length)} gz`;
}

/** Copies a file only when it differs, so that a watching dev server reloads for a reason. */
function publish(from, to) {
  mkdirSync(generated, { recursive: true });
  if (existsSync(to) && readFileSync(from).equals(readFileSync(to))) return;
  copyFileSync(from, to);
}
