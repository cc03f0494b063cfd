// What the npm scripts do with the Rust of Cargo.toml, and with a newer one.

import { afterEach, expect, test, vi } from 'vitest';
import { debugEngineFailure, RUST_VERSION } from '../build/prerequisites.mjs';
import { CommandFailed } from '../build/run.mjs';
import { explanation } from '../build/step.mjs';
import { lint } from './rust-lints.mjs';

const OURS = `rustc ${RUST_VERSION}.1 (59807616e 2026-04-14)`;
const NEWER = 'rustc 1.200.0-nightly (e50aa6fba 2038-05-19)';

const failure = (output: string) => new CommandFailed('cargo', 'exit code 1', output);
const TOOLS = {
  clippy: (flags: string[]) =>
    flags.includes('-D') ? Promise.reject(failure('error: in a.rs')) : Promise.resolve('warning: in a.rs'),
  rustfmt: () => Promise.reject(failure('Diff in a.rs')),
};

afterEach(() => void vi.restoreAllMocks());

test.each(Object.entries(TOOLS))('a finding of %s is an error only with our Rust', async (_, tool) => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  await expect(lint(tool, OURS)).rejects.toThrow(CommandFailed);
  await lint(tool, NEWER);
  expect(log.mock.calls).toEqual([[expect.stringMatching(/in a\.rs\nThese findings are only reported/)]]);
});

test('code that does not compile fails with a newer Rust too', async () => {
  const tool = () => Promise.reject(failure('warning: unused\nerror[E0308]: mismatched types'));
  await expect(lint(tool, NEWER)).rejects.toThrow(CommandFailed);
});

test("a failed build of the debug engine prints the compiler's output, and then one sentence", () => {
  expect(explanation(debugEngineFailure(failure('error: no linker'), NEWER)).split('\n')).toEqual([
    'error: no linker',
    'cargo: exit code 1',
    expect.stringMatching(`^The debug engine could not be built with Rust 1.200.0-nightly, .* Rust ${RUST_VERSION} is`),
  ]);
});
