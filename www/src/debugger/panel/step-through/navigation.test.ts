import { expect, test } from 'vitest';
import { callStack, MOVES, nextVisit, previousInCall } from './navigation.js';

// Line 2 of the handler calls two functions. The first calls a third, and the second is called again from line 3.
const lines = [
  [1, 0, 0],
  [2, 0, 0],
  [10, 1, 1],
  [20, 2, 2],
  [11, 1, 1],
  [30, 3, 1],
  [3, 0, 0],
  [30, 4, 1],
  [4, 0, 0],
].map(([line = 0, call = 0, depth = 0]) => ({ file: 'a.rs', line, call, depth }));

const fromEach = (move: (all: typeof lines, at: number) => number) => lines.map((_, at) => move(lines, at));

test('Next steps over calls, and returns to the caller at the end of a function', () => {
  expect(fromEach(MOVES.over)).toEqual([1, 6, 4, 4, 6, 6, 8, 8, -1]);
});

test('Back steps over calls, and returns to the calling line at the start of a function', () => {
  expect(fromEach(MOVES.back)).toEqual([-1, 0, 1, 2, 2, 1, 1, 6, 6]);
});

test('Into reaches every line', () => {
  expect(fromEach(MOVES.into)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, -1]);
});

test('Into steps over a skipped call with all that it calls, but goes on inside one', () => {
  const isSkipped = (at: number) => lines[at]?.call === 1;
  expect(fromEach((all, at) => MOVES.into(all, at, isSkipped))).toEqual([1, 5, 3, 4, 5, 6, 7, 8, -1]);
});

test('the moves lead from one outermost call to the next', () => {
  const two = [...lines, { file: 'a.rs', line: 40, call: 5, depth: 0 }];
  expect([MOVES.over(two, 8), MOVES.out(two, 0), MOVES.back(two, 9)]).toEqual([9, 9, 8]);
});

test('Out goes to the next line of the caller, and nowhere from the handler', () => {
  expect(fromEach(MOVES.out)).toEqual([-1, -1, 6, 4, 6, 6, -1, 8, -1]);
});

test('a trace that is cut inside a call has no next line there', () => {
  const cut = lines.slice(0, 4);
  expect([MOVES.over(cut, 1), MOVES.out(cut, 3), MOVES.into(cut, 1)]).toEqual([-1, -1, 2]);
});

test('the visits of a line are found in turn', () => {
  expect([0, 5, 7].map((at) => nextVisit(lines, at, { file: 'a.rs', line: 30 }))).toEqual([5, 7, 5]);
  expect(nextVisit(lines, 0, { file: 'b.rs', line: 30 })).toBe(-1);
});

test('values are compared within one call', () => {
  expect(fromEach(previousInCall)).toEqual([-1, 0, -1, -1, 2, -1, 1, -1, 6]);
});

test('the call stack leaves out calls that have returned', () => {
  expect([3, 5, 8].map((at) => callStack(lines, at))).toEqual([[1, 2, 3], [1, 5], [8]]);
});
