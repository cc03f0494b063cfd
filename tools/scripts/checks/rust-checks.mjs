// Checks of the Rust crates.

import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { at, target } from '../build/paths.mjs';
import { ask, run } from '../build/run.mjs';
import { step } from '../build/step.mjs';
import { MODULES, wasmCargo, XTASK } from '../build/wasm.mjs';
import { lint } from './rust-lints.mjs';

/** The published libraries. */
const LIBRARIES = ['-p', 'raft-core', '-p', 'raft-sim'];

/**
 * The packages with native tests. The full tier adds the differential tests, which compile tikv's `raft`.
 *
 * @param {boolean} full
 */
const tested = (full) => (full ? [...LIBRARIES, '-p', 'raft-bench'] : LIBRARIES);

export const lockFile = () => run('cargo', ['metadata', '--locked', '--format-version=1']).then(() => undefined);

export const format = () => lint(() => run('cargo', ['fmt', '--all', '--check']));

/** @param {boolean} full */
export const clippyHost = (full) =>
  lint((flags) => run('cargo', ['clippy', ...tested(full), '--all-targets', '--', ...flags]));

/**
 * Clippy looks at `xtask` while that is built the way that the modules need it: otherwise its many dependencies would be
 * gone through once more, for this alone.
 */
export async function clippyXtask() {
  const env = { RUSTC_WORKSPACE_WRAPPER: 'clippy-driver' };
  for (const targets of ['--bins', '--tests'])
    await lint((flags) => run('cargo', ['rustc', ...XTASK, targets, '--', ...flags], { env }));
}

export function clippyWasm() {
  const { args, env } = wasmCargo({ quick: true });
  const command = [
    'clippy',
    '-p',
    'raft-wasm',
    '-p',
    'raft-node-wasm',
    '-p',
    'raft-sim',
    '--profile',
    'quick',
    ...args,
  ];
  return lint((flags) => run('cargo', [...command, '--', ...flags], { env }));
}

/**
 * Compiles, without generating code, each wasm module to which the quick build gives other features than the release build.
 */
export async function checkShippedFeatures() {
  const { args, env } = wasmCargo({ quick: true });
  for (const { crate, features } of MODULES.filter(({ quickFeatures }) => quickFeatures)) {
    const chosen = ['-p', crate, '--no-default-features', '--features', features];
    await run('cargo', ['check', '--profile', 'quick', ...chosen, ...args], { env });
  }
}

export const xtaskTests = () => run('cargo', ['test', ...XTASK]);

const hasNextest = () => ask('cargo', ['nextest', '--version']) !== undefined;

/** Transcripts that differ fail; they are accepted by `cargo insta review`, never by a test run. */
const REVIEWED = { env: { INSTA_UPDATE: 'no' } };

/** The line with which nextest, or Cargo's own runner, reports a failure when it happens. */
const FAILED_TEST = /^ *(FAIL|TIMEOUT|SIG[A-Z]+) \[|^test .* FAILED$/;

/**
 * Slow tests are marked `#[ignore = "full tier"]`. Those of the nightly tier are left to `sweeps`. The tests inside
 * raft-sim/src compile that crate a second time, so the quick tier has `simUnitTests` for them.
 *
 * @param {boolean} full
 * @param {string} [crate] In the quick tier: only the tests of this crate.
 */
export async function tests(full, crate) {
  const runner = hasNextest()
    ? {
        command: ['nextest', 'run', '--status-level=pass', '--failure-output=final'],
        slow: ['--run-ignored=all', '-E', 'not test(nightly_)'],
      }
    : { command: ['test'], slow: ['--', '--include-ignored', '--skip', 'nightly_'] };
  /** @type {(...args: string[]) => Promise<string>} */
  const test = (...args) =>
    run('cargo', [...runner.command, '--no-fail-fast', ...args], { ...REVIEWED, echo: FAILED_TEST });
  const packages = crate ? ['-p', crate] : tested(full);
  const hasCore = packages.includes('raft-core');
  // A test runs this example, and Cargo builds no example once targets are selected.
  if (hasCore) await run('cargo', ['build', ...packages, '--example', 'kv_cluster']);
  if (full) return test(...packages, '--lib', '--bins', '--tests', ...runner.slow);
  const integration = await test(...packages, '--test', '*');
  return hasCore ? integration + (await test('-p', 'raft-core', '--lib')) : integration;
}

/**
 * The tests inside raft-sim/src. The packages are those of `tests`, so that features match.
 *
 * @param {string} [crate]
 */
export const simUnitTests = (crate) =>
  run('cargo', ['test', '--no-fail-fast', ...(crate ? ['-p', crate] : LIBRARIES), '--lib'], {
    ...REVIEWED,
    echo: FAILED_TEST,
  });

/**
 * The program `raft-sim` with the features that the tests give it: after them there is nothing left to build.
 *
 * @param {boolean} full
 */
export const buildRaftSim = (full) =>
  step('program raft-sim', async (note) => {
    await run('cargo', ['test', ...tested(full), '--no-run', '--test', 'all']);
    note('ready');
  });

/**
 * The tests whose names start with `nightly_`, in an optimised build.
 *
 * @param {string[]} filters Parts of names, to run only some of them.
 */
export function sweeps(filters) {
  const names = filters.length > 0 ? filters : ['nightly_'];
  const targets = ['--test', 'all', '--test', 'load'];
  return run('cargo', [
    'test',
    '--profile',
    'sweep',
    ...LIBRARIES,
    ...targets,
    '--no-fail-fast',
    '--',
    '--ignored',
    ...names,
  ]);
}

/**
 * With the packages of `tests`: others would choose other features, and everything would be built again.
 *
 * @param {boolean} full
 * @param {string} [crate]
 */
export const docTests = (full, crate) => run('cargo', ['test', ...(crate ? ['-p', crate] : tested(full)), '--doc']);

export const documentation = () =>
  lint((flags) => run('cargo', ['doc', ...LIBRARIES, '--no-deps'], { env: { RUSTDOCFLAGS: flags.join(' ') } }));

/**
 * The fuzz targets live outside of the workspace, because running them takes cargo-fuzz. A
 * check links nothing, so the fuzzer's own C++ need not be compiled: it is said to be there already.
 */
export async function fuzzTargets() {
  for (const crate of ['raft-core', 'raft-sim']) {
    await run(
      'cargo',
      ['check', '--locked', '--manifest-path', at(`${crate}/fuzz/Cargo.toml`), '--target-dir', join(target, 'fuzz')],
      { env: { CUSTOM_LIBFUZZER_PATH: join(target, 'fuzz/never-linked.a') } },
    );
  }
}

/** The peer of the linearizability benchmark is outside of the workspace, so the other lints do not see it. */
export async function lintBenchmarkPeer() {
  const manifest = ['--manifest-path', at('tools/bench/porcupine/Cargo.toml')];
  await lint(() => run('cargo', ['fmt', ...manifest, '--check']));
  await lint((flags) =>
    run('cargo', ['clippy', '--locked', ...manifest, '--target-dir', join(target, 'porcupine'), '--', ...flags]),
  );
}

/** Links raft-core, with every feature, into a program that cannot also hold the standard library. */
export async function noStd() {
  const options = ['--all-features', '--profile', 'xtask', '--message-format=json', '-q'];
  const messages = await run('cargo', ['build', '-p', 'raft-core', ...options]);
  const artifacts = messages
    .split('\n')
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line))
    .filter((message) => message.reason === 'compiler-artifact');
  // The layout of `target` depends on the version of Cargo.
  const folders = new Set(artifacts.flatMap((message) => message.filenames).map(dirname));
  const library = artifacts
    .filter((message) => message.target.name === 'raft_core')
    .flatMap((message) => message.filenames)
    .find((name) => name.endsWith('.rlib'));
  mkdirSync(join(target, 'no-std'), { recursive: true });
  await run('rustc', [
    ...['--edition=2024', '--crate-type=staticlib', '-C', 'panic=abort'],
    ...['--extern', `raft_core=${library}`],
    ...[...folders].flatMap((folder) => ['-L', `dependency=${folder}`]),
    ...['-o', join(target, 'no-std/proof.a'), at('tools/scripts/checks/no-std-proof.rs')],
  ]);
}
