import { describe, expect, test } from 'vitest';
import { grade } from '../grade.js';
import { edited, solution } from '../testing/sources.js';
import { BULK_URL, DEBUG_URL, loadProgram, SourceError } from './load.js';

function start(source: string, debuggable = false) {
  const program = loadProgram(source, { debuggable });
  const printed: string[] = [];
  const create = () =>
    new (program.instantiate({ random: () => 0.25, now: () => 1234.5, log: (text) => printed.push(text) }))(
      {} as never,
      null,
    ) as {
      onTimer(): unknown;
    };
  return { program, printed, create, node: create() };
}

const inHandler = (code: string) => `export default class Raft {\n  onTimer() {\n${code}\n  }\n}`;
const run = (code: string) => start(inHandler(code)).node.onTimer();

function thrownBy(action: () => unknown): unknown {
  try {
    action();
  } catch (error) {
    return error;
  }
  throw new Error('nothing was thrown');
}

const CLASS = 'class Raft { onTimer() {\nthrow new Error("here") } }';

describe.each([false, true])('debuggable: %s', (debuggable) => {
  test.each([
    `export default ${CLASS}`,
    `\uFEFFexport default ${CLASS}`,
    `#!/usr/bin/env node\nexport default ${CLASS} // no final newline`,
    `// export default 1\r\n/* import x from 'y'\r\n*/\r\nexport\r\n/* default */ default\r\n${CLASS}\r\n`,
    `${CLASS}\nexport { Raft as default }`,
    `const a = 1\nexport {\n  a,\n  Raft as "default",\n}\n${CLASS}`,
    `${CLASS}\nexport default Raft`,
    `export default (${CLASS});`,
    `export default ${CLASS.replace('Raft', '')}\n[1].map(String)`,
    `export const A = 'export default';export class Log {}export function f() {}export default ${CLASS}`,
    `class Base {}\nconst performance = 1, self = performance;\nexport default ${CLASS.replace('Raft', 'Raft extends Base')}`,
    'export default function Raft() {}\nRaft.prototype.onTimer = () => {\nthrow new Error("here") }',
    `for (const a of [1]) for (const b of [a]) if (b) debugger\nelse debugger;\ndo ; while (0)\nx: while (0) continue x;export default ${CLASS}`,
  ])('loads with its lines unchanged: %j', (source) => {
    const { program, node } = start(source, debuggable);
    const error = thrownBy(() => node.onTimer()) as Error;
    expect(error.stack).toContain(debuggable ? DEBUG_URL : BULK_URL);
    expect(program.linesOf(error)[0]).toBe(source.split('\n').findIndex((line) => line.includes('"here"')) + 1);
    expect(program.explain(error)).toBeNull();
  });

  test.each([
    ['while (true) {}', 'endlessLoop', 3],
    ['for (;;);', 'endlessLoop', 3],
    ['do {} while (Date.now() < 2000)', 'endlessLoop', 3],
    ['const a = [1];\nfor (const b of a) a.push(b)', 'endlessLoop', 4],
    ['for (const peer of [2, 3])\nwhile (true)\nfor (let i = 0; i < 50; i++) {}', 'endlessLoop', 4],
    ['try {\nwhile (true) {} } catch {}', 'endlessLoop', 4],
    ['while (true) try { while (true) {} } catch {}', 'endlessLoop', 3],
    ['\nthis.onTimer()', 'endlessRecursion', 4],
    ['setTimeout(() => {}, 5)', 'realTimer', 3],
    ['\nglobalThis.setInterval(() => {}, 5)', 'realTimer', 4],
    ['try { window.setTimeout(() => {}) } catch {}', 'realTimer', 3],
    ['return Promise.resolve()', 'async', 3],
    ['return new Promise(() => {})', 'async', 3],
    ['require("node:fs")', 'import', 3],
  ])('stops %j', (code, expected, line) => {
    const { program, node } = start(inHandler(code), debuggable);
    const error = thrownBy(() => [node.onTimer(), program.endCall()]);
    const explained = program.explain(error);
    expect([explained?.code, program.linesOf(explained)[0]]).toEqual([expected, line]);
    program.beginCall();
    expect(() => program.endCall()).not.toThrow();
  });
});

test.each([
  ['', 'noDefaultExport', null],
  ['module.exports = class Raft {}', 'noDefaultExport', null],
  ['export class Raft {}', 'noDefaultExport', null],
  ['\nexport default {}', 'notAClass', 2],
  ['export default () => {}', 'notAClass', 1],
  [inHandler('let x: number = 1'), 'syntax', 3],
  ['export default class {\n', 'syntax', 2],
  ['\nimport fs from "node:fs"', 'import', 2],
  ['export { default } from "./raft.js"', 'import', 1],
  ['export * from "./raft.js"', 'import', 1],
  [inHandler('import("./log.js")'), 'import', 3],
  [inHandler('import.meta.url'), 'import', 3],
  ['export default class {\nasync onTimer() {\nawait 1 } }', 'async', 2],
  ['\nawait 1; export default class {}', 'async', 2],
  ['for await (const a of []); export default class {}', 'async', 1],
  ['\nwhile (true);\nexport default class {}', 'endlessLoop', 2],
])('refuses %j', (source, code, line) => {
  const error = thrownBy(() => start(source)) as SourceError;
  expect(error).toBeInstanceOf(SourceError);
  expect(error).toMatchObject({ code, line });
  expect(error.problem.text.zh).toMatch(/\p{Script=Han}/u);
});

test('a syntax error has its column', () => {
  expect(thrownBy(() => loadProgram('let a = ;'))).toMatchObject({
    column: 9,
    message: 'Syntax error: Unexpected token.',
  });
});

test('recursion that never overflows the stack is stopped too', () => {
  const error = thrownBy(() => run('function f(n) { return n && f(n - 1) + f(n - 1) }\nf(99)'));
  expect(error).toMatchObject({ code: 'endlessRecursion', line: 3 });
});

test('so is the recursion of an arrow function with an expression body', () => {
  const error = thrownBy(() => run('const f = (n) => n && f(n - 1) + f(n - 1)\nf(99)'));
  expect(error).toMatchObject({ code: 'endlessRecursion', line: 3 });
});

test('an endless loop is not blamed on the arrow function in it', () => {
  const error = thrownBy(() => run('const log = Array(60).fill(0)\nwhile (true)\nlog.some((entry) => entry)'));
  expect(error).toMatchObject({ code: 'endlessLoop', line: 4 });
});

test.each([
  ['return Array(2e6).fill(1).reduce((a, b) => a + b)', 2e6],
  ['return (() => ({ a: 1 }))()', { a: 1 }],
  ['return ((a) => (b) => (a++, a + b))(1)(2)', 4],
  ['let a; return (() => a ??= null ?? 3)()', 3],
  ['let a = 1; const f = () => a++\n[a] = [5]\nreturn f()', 5],
])('the guard leaves the result of %j', (code, result) => {
  expect(run(code)).toEqual(result);
});

test('the guard counts each call separately', () => {
  const { program, node } = start(inHandler('let n = 0; while (n < 600000) n++; return n'));
  for (let call = 0; call < 3; call++) {
    program.beginCall();
    expect(node.onTimer()).toBe(600000);
  }
});

test('randomness and time come from the simulation', () => {
  expect(run('return [Math.random(), self.Math.random(), Math.max(1, 2)]')).toEqual([0.25, 0.25, 2]);
  expect(run('return [Date.now(), +new Date(), +new Date(7), performance.now()]')).toEqual([1234, 1234, 7, 1234.5]);
  expect(run('return new Date() instanceof Date')).toBe(true);
});

test('servers share neither variables nor a global object', () => {
  const { node, create } = start(`let n = 0;\n${inHandler('globalThis.m = (self.m ?? 0) + 1; return [++n, self.m]')}`);
  expect([node.onTimer(), node.onTimer(), create().onTimer()].join(' ')).toBe('1,1 2,2 1,1');
  expect('m' in globalThis).toBe(false);
});

test('the console is captured, up to a limit for each call', () => {
  const { node, printed } = start(
    inHandler(`const a = { log: [{ command: 'x' }], votes: new Set([1]), next: new Map([[2, NaN]]) }; a.a = a;
      console.log('S%d has', 1, a, undefined); console.assert(true); console.assert(false, 'no'); console.log();
      for (let i = 0; i < 1000; i++) console.warn(i);`),
  );
  node.onTimer();
  expect(printed.slice(0, 4)).toEqual([
    'S1 has {log: [{command: "x"}], votes: Set {1}, next: Map {2 => NaN}, a: [Circular]} undefined',
    'Assertion failed: no',
    '',
    '0',
  ]);
  expect(printed.slice(200)).toEqual(['…']);
});

test('only the debuggable copy can pause', () => {
  const source = inHandler('debugger;');
  expect(String(start(source).node.onTimer)).not.toContain('debugger');
  expect(String(start(source, true).node.onTimer)).toContain('{ if ($pause()) debugger;\ndebugger;');
});

test('where stacks have no lines, a handler is found in the node or its base class, and not in a helper', () => {
  const { program } = start(`class Base {
    onMessage() {}
    onTimer() {} }
    export default class extends Base {
    constructor() { super() }
    onTimer = () => {} }
    class Log { constructor() {} }`);
  const lines = () => (['onMessage', 'constructor', 'onTimer', 'onCompact'] as const).map(program.handlerLine);
  expect(lines()).toEqual([undefined, undefined, undefined, undefined]);
  expect(withoutStackLines(lines)).toEqual([2, 5, 6, null]);
});

test.each([
  ['a broken rule', edited(solution(1), [['onTimer', '{', '{ this.currentTerm = -1; return;']])],
  ['an exception', edited(solution(1), [['onTimer', '{', '{ this.missing.field;']])],
  ['a real timer', edited(solution(1), [['onTimer', '{', '{ setTimeout(() => {}, 5);']])],
  ['a bad message', edited(solution(1), [['onTimer', '{', '{ this.ctx.send(9, {});']])],
  ['a second vote', solution(1).replace(' && canVote', '')],
])('where stacks have no lines, %s has the line of its handler, and is otherwise the same', (_, source) => {
  const failureOf = () => grade(source, { stage: 1, trials: 1 }).failure;
  const usual = failureOf();
  const failure = withoutStackLines(failureOf);
  expect(usual?.line).toBeGreaterThan(0);
  expect(usual).not.toHaveProperty('handlerLine');
  const handlerLine = source.split('\n').findIndex((line) => line.startsWith(`  ${usual?.handler}(`)) + 1;
  expect(failure).toEqual({ ...usual, line: null, callers: [], handlerLine });
});

test('where stacks have no lines, an endless loop keeps its line', () => {
  const source = edited(solution(1), [['onTimer', '{', '{\nwhile (true) {}']]);
  const failureOf = () => grade(source, { stage: 1, trials: 1 }).failure;
  expect(withoutStackLines(failureOf)).toEqual(failureOf());
});

/** Runs with stacks in the form that JavaScriptCore gives to evaluated code. */
function withoutStackLines<T>(work: () => T): T {
  const { prepareStackTrace } = Error;
  Error.prepareStackTrace = (_, frames) => frames.map((frame) => `${frame.getFunctionName() ?? ''}@`).join('\n');
  try {
    return work();
  } finally {
    Error.prepareStackTrace = prepareStackTrace;
  }
}
