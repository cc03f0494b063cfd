// Loads the learner's file as a program that the simulation can start many times, stop, and trace to a line.

import type { NodeClass, Program } from '../types.js';
import { SourceError } from './errors.js';
import { type Env, globalsFor, isReplaced, type Raise } from './globals.js';
import { rewrite } from './rewrite.js';

export { SourceError, type SourceErrorCode } from './errors.js';

export interface LoadedProgram extends Program {
  /** May throw what the file throws. Without `log`, the console does nothing and formats nothing. */
  instantiate(env: Env): NodeClass;
  /** Throws the `SourceError` of this call, if the learner's code caught it. */
  endCall(): void;
  /** The `SourceError` that a thrown value stands for, a stack overflow included; `null` for an ordinary exception. */
  explain(error: unknown): SourceError | null;
}

/** The file's name in the debugger. Breakpoints belong to it, so the copy for bulk trials has another. */
export const DEBUG_URL = 'raft://you/my-raft.js';
export const BULK_URL = 'raft://grader/trials.js';

/** Loop iterations and function calls in one call of a handler. A count, since a clock cannot tell a breakpoint from a hang. */
const MAX_STEPS = 1_000_000;
/**
 * Calls of arrow functions with an expression body between two steps. They are not steps, since correct code makes many, in
 * `filter` for example. They need a limit because tail calls never overflow the stack in JavaScriptCore.
 */
const MAX_ARROW_CALLS = 50_000_000;
/** Lines that one call may print. */
const MAX_LINES = 200;

const FRAME = /raft:\/\/(?:you\/my-raft|grader\/trials)\.js:(\d+)/g;

/** @throws {SourceError} if the file has a syntax error, an import or an async function, or no default export. */
export function loadProgram(source: string, { debuggable = false }: { debuggable?: boolean } = {}): LoadedProgram {
  const { body, names, exportLine, handlerLines } = rewrite(source, debuggable);
  const replaced = [...names].filter(isReplaced);
  let steps = 0;
  let arrowCalls = 0;
  let printed = 0;
  let pausing = false;
  let raised: SourceError | null = null;
  /** How often each loop ran in the second half of the allowed steps, by line. */
  const iterations = new Map<number, number>();

  const raise: Raise = (error) => {
    raised ??= error;
    throw raised;
  };
  const call = (line: number) => {
    arrowCalls = 0;
    if (++steps <= MAX_STEPS) return;
    if (raised) throw raised;
    // The loops inside the endless one ran more often than it did, and those around it did not advance.
    const [loop] = [...iterations].sort((a, b) => a[1] - b[1]);
    raise(loop ? new SourceError('endlessLoop', '', loop[0]) : new SourceError('endlessRecursion', '', line));
  };
  const loop = (line: number) => {
    if (steps > MAX_STEPS / 2) iterations.set(line, (iterations.get(line) ?? 0) + 1);
    call(line);
  };
  const arrow = (line: number) => {
    if (++arrowCalls > MAX_ARROW_CALLS) raise(new SourceError('endlessRecursion', '', line));
  };
  const pause = () => {
    const wanted = pausing;
    pausing = false;
    return wanted;
  };
  const beginCall = (withPause = false) => {
    if (steps > MAX_STEPS / 2) iterations.clear();
    steps = 0;
    arrowCalls = 0;
    printed = 0;
    pausing = withPause;
    raised = null;
  };

  // The inner function lets the file declare a name that is also a replaced global.
  const evaluate = compile(`(${replaced})=>()=>{${body}}\n//# sourceURL=${debuggable ? DEBUG_URL : BULK_URL}`);
  const withGlobals = evaluate(loop, call, arrow, pause);

  return {
    instantiate(env) {
      beginCall(pausing);
      const print = (text: string) => {
        if (++printed <= MAX_LINES + 1) env.log?.(printed > MAX_LINES ? '…' : text);
      };
      const own: Env = {
        random: () => env.random(),
        now: () => env.now(),
        get log() {
          return env.log && printed <= MAX_LINES ? print : undefined;
        },
      };
      const exported = withGlobals(...globalsFor(replaced, own, raise))();
      if (typeof exported !== 'function' || !exported.prototype) throw new SourceError('notAClass', '', exportLine);
      return exported as NodeClass;
    },
    beginCall,
    endCall() {
      if (raised) throw raised;
    },
    explain(error) {
      if (error instanceof SourceError) return error;
      // Chromium and Safari report a RangeError, and Firefox an InternalError.
      if (!(error instanceof Error && /call stack size|too much recursion/.test(error.message))) return null;
      // Where the stack ran out differs from run to run. The lines that repeat in it do not.
      const lines = stackOf(error);
      const repeated = lines.filter((line, at) => lines.indexOf(line) < at);
      return new SourceError('endlessRecursion', '', repeated.length > 0 ? Math.min(...repeated) : (lines[0] ?? null));
    },
    linesOf,
    handlerLine: (handler) => (stacksHaveLines() ? undefined : (handlerLines.get(handler) ?? null)),
  };
}

type Compiled = (...guards: unknown[]) => (...globals: unknown[]) => () => unknown;

/** Uses `eval`, because `new Function` adds two lines before the code. */
function compile(code: string): Compiled {
  try {
    // biome-ignore lint/security/noGlobalEval: running the learner's code is the purpose of this file.
    return globalThis.eval(`'use strict';($loop,$call,$$arrow,$pause)=>${code}`);
  } catch (error) {
    // The parser knows syntax that an older engine does not.
    throw error instanceof SyntaxError ? new SourceError('syntax', error.message) : error;
  }
}

/** JavaScriptCore ignores `sourceURL` in stack traces, and writes a frame of evaluated code without a line. */
function stacksHaveLines(): boolean {
  return stackOf(compile(`()=>()=>new Error()\n//# sourceURL=${BULK_URL}`)()()()).length > 0;
}

function linesOf(error: unknown): number[] {
  return error instanceof SourceError && error.line !== null ? [error.line] : [...new Set(stackOf(error))];
}

function stackOf(error: unknown): number[] {
  const stack = (error as { stack?: unknown } | null | undefined)?.stack;
  return typeof stack === 'string' ? [...stack.matchAll(FRAME)].map((frame) => Number(frame[1])) : [];
}
