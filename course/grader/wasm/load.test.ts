import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readFailureFile } from '../../../www/app/grader/read-failure-file.js';
import { failureFile } from '../failure-file.js';
import { grade } from '../grade.js';
import { record } from '../record.js';
import { replay } from '../replay.js';
import { assemble, moduleNode, STATE, type Steps } from '../testing/modules.js';
import { calmTrial } from '../tests.js';
import type { Failure } from '../types.js';
import { guard } from './guard.js';

const TRIAL = { ...calmTrial(4), endMs: 200 };
const wasi = (name: string, parameters: string) =>
  `(import "wasi_snapshot_preview1" "${name}" (func $${name} (param ${parameters}) (result i32)))`;

describe('a file that is no module for the interface', () => {
  const memory = '(memory (export "memory") 1)';
  const importing = (module: string, name: string) => assemble(`(module (import "${module}" "${name}" (func)))`);
  test.each([
    ['an empty file', new Uint8Array(), 'notWasm', 'not a WebAssembly module'],
    ['a native library', Buffer.from('\x7fELF\x02\x01\x01\0'), 'notWasm', '--target wasm32-unknown-unknown'],
    ['half a module', moduleNode().subarray(0, 90), 'invalidWasm', 'damaged'],
    ['a component', Uint8Array.of(0, 0x61, 0x73, 0x6d, 13, 0, 1, 0), 'otherTarget', 'component'],
    ['a build for GOOS=js', importing('gojs', 'runtime.wasmExit'), 'otherTarget', 'GOOS=js'],
    ['a build for wasm-bindgen', importing('__wbindgen_placeholder__', 'x'), 'otherTarget', 'wasm-bindgen'],
    ['an unknown import', importing('env', 'now'), 'unknownImport', 'env.now'],
    ['a misspelled import', importing('raft', 'constructor'), 'unknownImport', 'raft.constructor'],
    ['no entry point', assemble(`(module ${memory})`), 'missingExport', 'raft_call_v1'],
    ['no memory', assemble('(module (func (export "raft_call_v1")))'), 'missingExport', 'memory'],
    ['17 MB', Buffer.concat([moduleNode(), Buffer.alloc(17e6)]), 'moduleTooLarge', '16 MB'],
  ])('%s', (_, bytes, code, words) => {
    const { failure, tests } = grade(bytes, { stage: 1 });
    expect(failure).toMatchObject({ code, call: null });
    expect(`${failure?.text.en} ${failure?.hint?.en}`).toContain(words);
    expect(failure?.text.zh).toMatch(/\p{Script=Han}/u);
    expect(tests[0]?.status).toBe('skipped');
  });

  test.each([
    ['a WASI command', `${memory} (func (export "_start"))`, 'otherTarget'],
    ['a large memory', '(memory (export "memory") 5000)', 'memoryTooLarge'],
  ])('%s fails when it starts', (_, parts, code) => {
    const bytes = assemble(`(module ${parts} (func (export "raft_call_v1") unreachable))`);
    expect(replay(bytes, TRIAL).failure).toMatchObject({ code, handler: 'constructor' });
  });
});

describe('a call that goes wrong', () => {
  const GO_PANIC =
    'panic: runtime error: index out of range [-1]\n\ngoroutine 17 [running]:\nruntime.x()\n\t/go/src/runtime/panic.go:9 +0x1\n' +
    'main.(*Raft).termAt(...)\n\t/home/me/node.go:41\nmain.(*Raft).OnTimer(0x1)\n\t/home/me/node.go:12 +0x2\nmain.glueCall()\n\t/home/me/glue.go:60\n';
  test.each<[string, (steps: Steps) => string, Partial<Failure>, string]>([
    ['a trap', () => 'unreachable', { code: 'trap', line: null }, 'S1.onTimer("election")'],
    [
      'a panic',
      ({ emit }) => `${emit({ type: 'panic', text: 'oh', at: 'src/node.rs:42:5' })} unreachable`,
      { code: 'panic', line: 42, sourceFile: 'src/node.rs' },
      ': oh',
    ],
    [
      'a panic of Go',
      ({ print }) => `${print(GO_PANIC)} unreachable`,
      { code: 'panic', line: 41, callers: [12], sourceFile: 'node.go' },
      'index out of range [-1]',
    ],
    ['an endless loop', () => '(loop $again (br $again))', { code: 'endlessLoop', line: null }, 'does not return'],
    [
      'endless outputs',
      ({ emit }) => `(loop $again ${emit(STATE)} (br $again))`,
      { code: 'endlessLoop' },
      'does not return',
    ],
    [
      'growing memory',
      () => '(loop $again (drop (memory.grow (i32.const 100))) (br $again))',
      { code: 'memoryTooLarge' },
      '256 MB',
    ],
    [
      'a pointer out of range',
      () => '(call $emit (i32.const -8) (i32.const 4))',
      { code: 'badPointer' },
      '4294967288 + 4',
    ],
    ['no room for the input', () => '(call $read (i32.const 65530))', { code: 'badPointer' }, '65530 +'],
    ['text that is not JSON', ({ emit }) => emit('{"type":'), { code: 'malformedOutput' }, 'not an output'],
    ['an unknown output', ({ emit }) => emit({ type: 'constructor' }), { code: 'malformedOutput' }, '"constructor"'],
    ['no state', () => 'return', { code: 'noState' }, 'without the output state'],
    [
      'a log of null',
      ({ emit }) => `${emit({ ...STATE, log: null })} return`,
      { code: 'malformed', line: null },
      'state.log is null',
    ],
    [
      'a wrong effect',
      ({ emit }) => emit({ type: 'send', to: 9, at: 'node.go:3' }),
      { code: 'malformed', line: 3, sourceFile: 'node.go' },
      'send.to is 9',
    ],
    [
      'an effect that Raft forbids',
      ({ emit }) => emit({ type: 'apply', index: 1, command: 'x', at: 'node.rs:9', unknown: true }),
      { code: 'applyUncommitted', line: 9, sourceFile: 'node.rs' },
      'commitIndex is 0',
    ],
  ])('%s', (_, later, expected, words) => {
    const { failure } = record(moduleNode(later), TRIAL);
    expect(failure).toMatchObject({ ...expected, server: 1, handler: 'onTimer' });
    expect(failure?.text.en).toContain(words);
    expect(failure?.text.zh).toMatch(/\p{Script=Han}/u);
  });

  test.each([
    ['call', 'endlessRecursion'],
    ['return_call', 'endlessLoop'],
  ])('a function that does nothing but %s itself', (call, code) => {
    const bytes = moduleNode(() => '(call $again)', `(func $again (${call} $again))`);
    expect(replay(bytes, TRIAL).failure?.code).toBe(code);
  });
});

test('a module gets each input as JSON, and what it prints is the console', () => {
  const echo = `(i32.store (i32.const 0) (i32.const 32768)) (i32.store (i32.const 4) (local.get $length))
    (drop (call $write (i32.const 1) (i32.const 0) (i32.const 1) (i32.const 8)))`;
  const actions = [{ type: 'propose', server: 2, command: '甲', atMs: 5 } as const];
  const { logs, failure } = record(
    moduleNode(() => echo),
    { ...TRIAL, actions },
  );
  expect(failure).toBeNull();
  expect(logs.slice(0, 2).map(({ server, text }) => [server, JSON.parse(text)])).toEqual([
    [2, { type: 'propose', command: '甲', now: 5 }],
    [1, { type: 'timer', name: 'election', now: 150 }],
  ]);
});

test('WASI has seeded random bytes, the simulated clock, and no files', () => {
  const more = wasi('random_get', 'i32 i32') + wasi('clock_time_get', 'i32 i64 i32') + wasi('path_open', 'i32');
  const steps = ({ print }: Steps) => `
    (drop (call $clock_time_get (i32.const 0) (i64.const 0) (i32.const 8)))
    (if (i64.ne (i64.load (i32.const 8)) (i64.const 1150000000)) (then unreachable))
    (if (i32.ne (call $path_open (i32.const 0)) (i32.const 52)) (then unreachable))
    (drop (call $random_get (i32.const 8) (i32.const 1)))
    (if (i32.and (i32.load8_u (i32.const 8)) (i32.const 1)) (then ${print('odd')}))`;
  const bytes = moduleNode(steps, more);
  const runs = () => [1, 2, 3, 4].map((seed) => record(bytes, { ...TRIAL, seed }));
  expect(runs().map(({ failure }) => failure)).toEqual([null, null, null, null]);
  expect(runs().map(({ logs }) => logs)).toEqual(runs().map(({ logs }) => logs));
  expect(new Set(runs().map(({ logs }) => JSON.stringify(logs))).size).toBeGreaterThan(1);
});

test('the failure file of a module has version 2, and replays to its hash', () => {
  const bytes = moduleNode();
  const failure = grade(bytes, { stage: 1 }).failure as Failure;
  expect(failure.code).toBe('start-election');
  const file = failureFile(bytes, failure);
  expect(file.version).toBe(2);
  const { source, trial, hash } = readFailureFile(JSON.stringify(file));
  expect(replay(source, trial)).toEqual({ hash, failure });
  expect(() => readFailureFile(JSON.stringify({ ...file, module: '<b>!' }))).toThrow('module cannot be');
});

describe('the guard', () => {
  test('finds a loop after operands that look like one', () => {
    const operands = `(drop (f64.const 0x1.3030303030303p-975)) (drop (i64.const 0x40034003400340))
      (drop (i8x16.extract_lane_u 3 (v128.load8_lane offset=3 3 (i32.const 3) (v128.const i32x4 0x40034003 3 3 3))))
      (memory.fill (i32.const 40000) (i32.const 3) (i32.const 3)) (memory.copy (i32.const 40000) (i32.const 3) (i32.const 3))
      (block $a (block $b (br_table $a $b $a $b (i32.const 3))))
      (try (do (nop)) (catch_all (nop)))`;
    expect(
      replay(
        moduleNode(() => operands),
        TRIAL,
      ).failure,
    ).toBeNull();
    expect(
      replay(
        moduleNode(() => `${operands} (loop $again (br $again))`),
        TRIAL,
      ).failure?.code,
    ).toBe('endlessLoop');
  });

  /** A module whose only work is `body`, with 16 pages of memory, a table, and a segment for each. */
  const doing = (body: string) =>
    assemble(`(module (memory (export "memory") 16) (table $table 10000 funcref) (table $other 0 externref)
      (data $data "${'x'.repeat(60_000)}") (elem $elements func ${'$call '.repeat(1_000)})
      (func $call (export "raft_call_v1") (param i32) (local $left i32) ${body}))`);
  const ZERO = '(i32.const 0)';

  // Without a count of the sizes, each of these loops would end, and the failure would be `noState`.
  test.each([
    ['memory.fill', `${ZERO} ${ZERO} (i32.const 1000000)`, 5_000],
    ['memory.copy', `${ZERO} (i32.const 64) (i32.const 1000000)`, 5_000],
    ['memory.init', `$data ${ZERO} ${ZERO} (i32.const 60000)`, 80_000],
    ['table.fill', `$table ${ZERO} (ref.null func) (i32.const 10000)`, 500],
    ['table.copy', `$table $table ${ZERO} (i32.const 1) (i32.const 9000)`, 500],
    ['table.init', `$table $elements ${ZERO} ${ZERO} (i32.const 1000)`, 5_000],
    ['table.grow', '$other (ref.null extern) (i32.const 10000)', 500],
  ])('counts %s by its size', (name, operands, tooMany) => {
    const instruction = name === 'table.grow' ? `(drop (${name} ${operands}))` : `(${name} ${operands})`;
    const codeAfter = (times: number) =>
      replay(
        doing(`(local.set $left (i32.const ${times}))
          (loop $again ${instruction} (br_if $again (local.tee $left (i32.sub (local.get $left) (i32.const 1)))))`),
        TRIAL,
      ).failure?.code;
    expect([codeAfter(10), codeAfter(tooMany)]).toEqual(['noState', 'endlessLoop']);
  });

  test('gives each call its own bytes, and keeps the operands', { tags: 'full' }, () => {
    const fill = '(memory.fill (i32.const 40000) (i32.const 7) (i32.const 25000))';
    const gigabytes = `(i32.store (i32.const 0) (i32.const 100000))
      (loop $again ${fill}
        (i32.store (i32.const 0) (i32.sub (i32.load (i32.const 0)) (i32.const 1)))
        (br_if $again (i32.load (i32.const 0))))
      (if (i32.ne (i32.load16_u (i32.const 64999)) (i32.const 7)) (then unreachable))`;
    const { failure, calls } = record(
      moduleNode(() => gigabytes),
      { ...TRIAL, servers: 2, endMs: 350 },
    );
    expect(failure).toBeNull();
    expect(calls.filter(({ server, handler }) => server === 1 && handler === 'onTimer')).toHaveLength(2);
  });

  test('leaves a size beyond the memory a trap', () => {
    const fill = (size: number) => `(memory.fill ${ZERO} ${ZERO} (i32.const ${size}))`;
    expect(replay(doing(fill(100) + fill(-1)), TRIAL).failure?.code).toBe('trap');
  });

  test('leaves a large module of a real compiler valid', () => {
    const engine = readFileSync(new URL('../../../www/src/generated/raft_wasm_bg.wasm', import.meta.url));
    const guarded = guard(engine, 1, 1, 1);
    expect(guarded.length).toBeGreaterThan(engine.length + 10_000);
    expect(WebAssembly.validate(guarded)).toBe(true);
  });
});
