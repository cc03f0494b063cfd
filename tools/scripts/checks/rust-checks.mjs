// Checks of the Rust crates.

import { mkdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { listFolder } from '../build/folders.mjs';
import { at, target } from '../build/paths.mjs';
import { ask, run } from '../build/run.mjs';
import { step } from '../build/step.mjs';
import { MODULES, wasmCargo, XTASK } from '../build/wasm.mjs';
import { lint } from './rust-lints.mjs';

/**
 * The published libraries. Every native command selects both, as plain `cargo test` does. One alone would give the dependencies
 * other features, and they would be compiled again.
 */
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

/** The arguments of Cargo that run tests, and those that add the slow tests but not the nightly ones. */
const testRunner = () =>
  hasNextest()
    ? {
        command: ['nextest', 'run', '--no-fail-fast', '--status-level=pass', '--failure-output=final'],
        slow: ['--run-ignored=all', '-E', 'not test(nightly_)'],
      }
    : { command: ['test', '--no-fail-fast'], slow: ['--', '--include-ignored', '--skip', 'nightly_'] };

const TEST_OPTIONS = { ...REVIEWED, echo: FAILED_TEST };

/** A test runs this example, and Cargo builds no example once targets are selected. */
const EXAMPLE = ['--example', 'kv_cluster'];

/** The integration tests of raft-core. They have a low priority, and use the cores that the build of the site leaves idle. */
export async function coreTests() {
  const targets = listFolder(at('raft-core/tests')).flatMap((name) => ['--test', basename(name, '.rs')]);
  await run('nice', ['cargo', 'build', ...LIBRARIES, ...EXAMPLE], { title: 'cargo build --example kv_cluster' });
  const args = ['cargo', ...testRunner().command, ...LIBRARIES, ...targets];
  return run('nice', args, { ...TEST_OPTIONS, title: args.join(' ') });
}

export const simTests = () => run('cargo', [...testRunner().command, ...LIBRARIES, '--test', 'all'], TEST_OPTIONS);

/** The tests inside `src`. They compile raft-sim a second time, and run so briefly that optimising it would not pay. */
export const unitTests = () =>
  run(
    'cargo',
    ['test', '--no-fail-fast', ...LIBRARIES, '--lib', '--config', 'profile.dev.package.raft-sim.opt-level=0'],
    TEST_OPTIONS,
  );

/** All tests but the doc tests. Slow ones are marked `#[ignore = "full tier"]`, and the nightly ones are left to `sweeps`. */
export async function allTests() {
  const { command, slow } = testRunner();
  await run('cargo', ['build', ...tested(true), ...EXAMPLE]);
  return run('cargo', [...command, ...tested(true), '--lib', '--bins', '--tests', ...slow], TEST_OPTIONS);
}

/**
 * Compiles the tests of raft-sim, and with them the program `raft-sim`, which some browser tests compare with the page.
 *
 * @param {boolean} full
 */
export const buildRaftSim = (full) =>
  step('raft-sim and its tests', async (note) => {
    await run('cargo', ['test', ...tested(full), '--no-run', '--test', 'all']);
    note('compiled');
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

/** @param {boolean} full */
export const docTests = (full) => run('cargo', ['test', ...tested(full), '--doc']);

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

/**
 * Links raft-core, with every feature, into a program that cannot also hold the standard library. It is built alone, so that
 * its dependencies have only the features that it asks for.
 */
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
