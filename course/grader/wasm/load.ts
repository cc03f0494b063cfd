// Loads a WebAssembly module as a program. Each server is a class like a learner's own, which passes its calls to an instance.

import { ProblemError } from '../problem-error.js';
import { problem, type Values } from '../problems.js';
import { quote } from '../simulation/validate.js';
import type { Context, Environment, Message, NodeClass, Program, SavedState } from '../types.js';
import { moduleError } from './errors.js';
import { guard } from './guard.js';
import { Instance, type Listener, type Output } from './instance.js';
import { isWasm, MAX_BULK_BYTES, MAX_ITERATIONS, MAX_MEMORY_MB, MAX_MODULE_MB } from './limits.js';

/** The fields of each output that are the arguments of the method of `ctx` with its name. */
const EFFECTS = new Map<unknown, string[]>([
  ['send', ['to', 'message']],
  ['persist', ['state']],
  ['setTimer', ['name', 'ms']],
  ['clearTimer', ['name']],
  ['apply', ['index', 'command']],
  ['restore', ['index', 'data']],
]);
const FIELDS = ['role', 'currentTerm', 'votedFor', 'log', 'commitIndex', 'snapshot'];

/** By the start of the name of an imported module. */
const TARGETS: [RegExp, string][] = [
  [/^go(js)?$/, 'GOOS=js'],
  [/^(__wbindgen|wbg$|\.\/)/, 'wasm-bindgen'],
  [/^wasi[:_]/, 'WASI other than preview 1'],
];

/** @throws {ProblemError} if the bytes are no module for the interface. */
export function loadModule(bytes: Uint8Array): Program {
  const module = compile(bytes);
  let places: string[] = [];
  const files = new Map<number, string>();
  const onPlaces = (given: string[]) => {
    places = given;
  };
  return {
    instantiate: (environment) => nodeClass(module, environment, onPlaces),
    beginCall() {},
    endCall() {},
    explain(error) {
      if (!(error instanceof ProblemError) || error.problem.code !== 'malformed') return null;
      // The host names a value as JavaScript has it.
      const values = error.problem.values as Values<'malformed'>;
      const path = values.path.replace(/^this\./, 'state.').replace(/^ctx\.(\w+): /, '$1.');
      return new ProblemError(problem('malformed', { ...values, path }), [], error.blame);
    },
    linesOf() {
      const parsed = places.flatMap((place) => {
        const [, file, line] = /^(.{1,200}?):([1-9]\d{0,8})(?::\d+)?$/.exec(place) ?? [];
        return file ? [{ file, line: Number(line) }] : [];
      });
      const [first] = parsed;
      if (first) files.set(first.line, first.file);
      return [...new Set(parsed.filter(({ file }) => file === first?.file).map(({ line }) => line))];
    },
    handlerLine: () => undefined,
    fileOf: (line) => files.get(line),
  };
}

function compile(given: Uint8Array): WebAssembly.Module {
  if (!isWasm(given)) throw moduleError('notWasm');
  if (given.length > MAX_MODULE_MB * 1e6) throw moduleError('moduleTooLarge');
  if (given[6] === 1) throw moduleError('otherTarget', 'a component (WASI 0.2)');
  const bytes = new Uint8Array(given);
  try {
    checkInterface(new WebAssembly.Module(bytes));
    return new WebAssembly.Module(guard(bytes, MAX_ITERATIONS, MAX_MEMORY_MB * 16, MAX_BULK_BYTES));
  } catch (error) {
    throw error instanceof WebAssembly.CompileError ? moduleError('invalidWasm', error.message) : error;
  }
}

function checkInterface(module: WebAssembly.Module): void {
  const unknown = WebAssembly.Module.imports(module).filter(
    ({ module, name, kind }) =>
      kind !== 'function' ||
      (module === 'raft' ? name !== 'read' && name !== 'emit' : module !== 'wasi_snapshot_preview1'),
  );
  const target = TARGETS.find(([start]) =>
    unknown.some(({ module, kind }) => kind === 'function' && start.test(module)),
  );
  if (target) throw moduleError('otherTarget', target[1]);
  if (unknown[0]) throw moduleError('unknownImport', `${unknown[0].module}.${unknown[0].name}`);
  const exported = WebAssembly.Module.exports(module);
  for (const [name, kind] of Object.entries({ raft_call_v1: 'function', memory: 'memory' }))
    if (!exported.some((each) => each.name === name && each.kind === kind)) throw moduleError('missingExport', name);
}

function nodeClass(module: WebAssembly.Module, environment: Environment, onPlaces: Listener['onPlaces']): NodeClass {
  return class {
    readonly #ctx: Context;
    readonly #instance: Instance;

    constructor(ctx: Context, saved: SavedState | null) {
      const onOutput = (output: Output): boolean => {
        const names = EFFECTS.get(output.type);
        if (names)
          Reflect.apply(
            ctx[output.type as 'send'],
            ctx,
            names.map((name) => output[name]),
          );
        else if (output.type === 'state') for (const field of FIELDS) Reflect.set(this, field, output[field]);
        return names !== undefined || output.type === 'state';
      };
      this.#ctx = ctx;
      this.#instance = new Instance(module, environment, { onOutput, onPlaces });
      const seed = Math.floor(ctx.random() * 2 ** 32);
      this.#call({ type: 'start', id: ctx.id, peers: ctx.peers, saved, seed }, () => 'constructor');
    }

    onMessage(from: number, message: Message): void {
      this.#call({ type: 'message', from, message }, () => `onMessage(S${from}, ${message.type})`);
    }

    onTimer(name: string): void {
      this.#call({ type: 'timer', name }, () => `onTimer(${quote(name)})`);
    }

    onPropose(command: unknown): void {
      this.#call({ type: 'propose', command }, () => `onPropose(${quote(command)})`);
    }

    onCompact(index: number, data: unknown): void {
      this.#call({ type: 'compact', index, data }, () => `onCompact(${index})`);
    }

    #call(input: Output, describe: () => string): void {
      input.now = this.#ctx.now();
      this.#instance.call(input, () => `S${this.#ctx.id}.${describe()}`);
    }
  };
}
