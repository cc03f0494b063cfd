// Prints one hint if a breakpoint's condition was tested and the debugger did not pause.
//
// A debugger discards what a condition throws, and no API tells of conditions or pauses. But a condition reads Rust's names
// through our getters, and a step with a pause takes long. Both are guesses, so the hint must be true even if they are wrong.
//
// The hint comes at the end of a call or a move, after `PLAYBACK_STEPS` of playback, or after a step that read an unknown member.
// A logpoint or a false condition can get it too. A condition that is not JavaScript, or that begins with an unknown variable,
// reads no name and gets none.

/** On a busy machine, a step with a false condition takes up to 200 ms. */
const MIN_PAUSE_MS = 500;
const PLAYBACK_STEPS = 100;

/** JavaScript and the developer tools look for these in any object. */
const PROBED = /^(then|toJSON|splice|-?\d+)$/;

const HINT = 'If a breakpoint’s condition never stopped, it was false, or it threw an error that Chrome hides.';
const USUAL_CAUSES =
  'A field takes no (), as in `self.current_term`. An Option is compared with None, as in `self.voted_for != None`. ' +
  'Ids, terms and indexes are plain numbers, as in `self.id == 3` or `self.commit_index - 1`. ' +
  'A variable is null until its line has run, and so is `peer` until the function has looked up its follower.';
const REMEDY = 'To try a condition, remove it from the breakpoint, and enter it in the console at the pause.';

/** A member that `value` lacks. */
interface Unknown {
  value: object;
  name: string;
}

/** The steps of one call, of one move, or of a stretch of playback. It gets at most one hint. */
interface Batch {
  /** What was read. An unknown member has a dot before it. */
  names: Set<string>;
  unknown?: Unknown | undefined;
  steps: number;
  hasPaused: boolean;
  hasHint: boolean;
}

const newBatch = (): Batch => ({ names: new Set(), steps: 0, hasPaused: false, hasHint: false });

let step: { names: Set<string>; unknown?: Unknown; startMs: number } | null = null;
let batch = newBatch();
/** The sets of names that have had a hint since the last pause. */
const hinted = new Set<string>();

/** Notes that an expression has read a variable, or has looked in vain for a member of `value`. */
export function noteRead(name: string, value?: object): void {
  if (!step) return;
  step.names.add(value ? `.${name}` : name);
  if (value) step.unknown = { value, name };
}

/** A prototype that adds nothing to `base`, and notes each name that is read and not found. */
export const notingPrototype = (base: object): object =>
  new Proxy(Object.create(base), {
    get(target, name, value: object) {
      if (name in target) return Reflect.get(target, name, value);
      if (typeof name === 'string' && !PROBED.test(name)) noteRead(name, value);
      return undefined;
    },
  });

/** Call it directly before the debug engine executes a step. */
export function beginStep(): void {
  step = { names: new Set(), startMs: performance.now() };
}

/** Call it directly after the step. `isPlaying` tells whether further steps will follow the current task. */
export function endStep(isPlaying: () => boolean): void {
  if (!step) return;
  const { names, unknown, startMs } = step;
  step = null;
  batch.steps++;
  if (performance.now() - startMs > MIN_PAUSE_MS) {
    hinted.clear();
    // A step that has read nothing may only have been slow, as the first one is.
    if (names.size > 0) batch.hasPaused = true;
  } else {
    for (const name of names) batch.names.add(name);
    batch.unknown = unknown ?? batch.unknown;
    if (unknown) printHint();
  }
  queueMicrotask(() => {
    if (isPlaying() && batch.steps < PLAYBACK_STEPS) return;
    printHint();
    batch = newBatch();
  });
}

function printHint(): void {
  const names = [...batch.names].sort().join();
  if (!names || batch.hasPaused || hinted.has(names)) return;
  hinted.add(names);
  if (batch.hasHint) return;
  batch.hasHint = true;
  const cause = batch.unknown ? describeUnknown(batch.unknown) : USUAL_CAUSES;
  console.info('%s', [HINT, cause, REMEDY].join('\n'));
}

function describeUnknown({ value, name }: Unknown): string {
  const type = Array.isArray(value) ? 'A list' : value.constructor.name;
  const methods = Object.getOwnPropertyNames(Object.getPrototypeOf(value)).filter(
    (it) => !/^(constructor|length)$/.test(it),
  );
  const known = [...(Symbol.iterator in value ? [] : Object.keys(value)), ...methods.map((it) => `${it}()`)];
  return `${type} has no \`${name}\` in the debugger. It has: ${known.join(', ')}.`;
}
