// The moves of a debugger, on the lines of a trace. Each returns an index of `lines`, or -1 if the move is impossible.

import type { SourceLine } from '../../../analysis/algorithm/source.js';
import type { TracedLine } from '../../debug-engine/trace-lines.js';

type Lines = readonly Omit<TracedLine, 'values' | 'name' | 'owners'>[];

const after = (lines: Lines, at: number, test: (line: Lines[number]) => boolean): number =>
  lines.findIndex((line, i) => i > at && test(line));

const before = (lines: Lines, at: number, test: (line: Lines[number]) => boolean): number =>
  lines.findLastIndex((line, i) => i < at && test(line));

/** Tests whether a line belongs to the call at `at`, or to a caller. The outermost calls follow one another. */
function isInCallOrCaller(lines: Lines, at: number): (line: Lines[number]) => boolean {
  const { call, depth = 0 } = lines[at] ?? {};
  return (line) => line.call === call || line.depth < Math.max(depth, 1);
}

/** The first line after the call at `at` has returned. */
const afterCall = (lines: Lines, at: number): number =>
  after(lines, at, ({ call, depth }) => call !== lines[at]?.call && depth <= (lines[at]?.depth ?? 0));

export const MOVES = {
  back: (lines: Lines, at: number): number => before(lines, at, isInCallOrCaller(lines, at)),
  /** Steps over every call but those in `entered`. */
  over(lines: Lines, at: number, entered?: ReadonlySet<number>): number {
    const isActive = isInCallOrCaller(lines, at);
    return after(lines, at, (line) => isActive(line) || entered?.has(line.call) === true);
  },
  /** `isSkipped` gets the index of a call's first line. */
  into(lines: Lines, at: number, isSkipped = (_: number) => false): number {
    const isActive = isInCallOrCaller(lines, at);
    for (let next = at + 1; lines[next]; next = afterCall(lines, next))
      if (isActive(lines[next] as Lines[number]) || !isSkipped(next)) return next;
    return -1;
  },
  out: (lines: Lines, at: number): number =>
    after(lines, at, (line) => line.call !== lines[at]?.call && isInCallOrCaller(lines, at)(line)),
};

/** The next time that a line runs, or else the first time. */
export function nextVisit(lines: Lines, at: number, { file, line }: SourceLine): number {
  const isThere = (one: Lines[number]) => one.file === file && one.line === line;
  const next = after(lines, at, isThere);
  return next < 0 ? lines.findIndex(isThere) : next;
}

/** The line that ran before `at` in the same call. */
export const previousInCall = (lines: Lines, at: number): number =>
  before(lines, at, ({ call }) => call === lines[at]?.call);

/** The calls that are active at `at`, from the outermost inwards: the index of the line that each is at. */
export function callStack(lines: Lines, at: number): number[] {
  const caller = before(lines, at, ({ depth }) => depth < (lines[at]?.depth ?? 0));
  return caller < 0 ? [at] : [...callStack(lines, caller), at];
}
