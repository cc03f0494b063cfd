import { expect, test } from 'vitest';
import { randomOf } from '../../../course/grader/simulation/random.js';
import { briefCommand, type Candidates, isUnfolded, lastOf, layOutColumns, rangeText, totalPx } from './layout.js';

const EQUAL: Candidates = {
  first: 1,
  last: 40,
  violated: [],
  overwritten: [],
  conflicts: [],
  missing: [],
  configurations: [],
};
const layOut = (changes: Partial<Candidates>, roomPx = 400) =>
  layOutColumns({ ...EQUAL, ...changes }, roomPx, () => [26, 70, 70]);
const headings = (changes: Partial<Candidates>) => layOut(changes).map(rangeText).join(' ');

test.each<[Partial<Candidates>, string]>([
  [{}, '1–35 36 37 38 39 40'],
  [{ conflicts: [12] }, '1–11 12 13–37 38 39 40'],
  [{ missing: [12] }, '1–11 12 13–37 38 39 40'],
  [{ configurations: [5, 20, 21] }, '1–19 20 21 22–38 39 40'],
  [{ opened: 20 }, '1–17 18 19 20 21–39 40'],
  [{ justFolded: new Set([36]) }, '1–36 37 38 39 40'],
  [{ overwritten: [{ first: 40, count: 3 }] }, '1–37 38 39 40 41 42'],
])('%j has the columns %s', (changes, expected) => {
  expect(headings(changes)).toBe(expected);
});

test('columns cover the logs and fit, and no selected, violated or overwritten entry is folded', () => {
  const random = randomOf(1);
  for (let trial = 0; trial < 300; trial++) {
    const last = 20 + Math.floor(random() * 70);
    const some = (length: number) => Array.from({ length }, () => 1 + Math.floor(random() * (last - 3)));
    const [selected = 1, violated = 1, first = 1] = some(3);
    const roomPx = 350 + trial;
    const others = {
      last,
      conflicts: some(3),
      missing: some(3),
      configurations: some(2),
      justFolded: new Set(some(20)),
    };
    const columns = layOut(
      { ...others, selected: [selected], violated: [violated], overwritten: [{ first, count: 3 }] },
      roomPx,
    );
    expect([...columns.map((column) => column.first - 1), last]).toEqual([0, ...columns.map(lastOf)]);
    expect(totalPx(columns)).toBeLessThanOrEqual(roomPx);
    expect(
      [selected, violated, first, first + 1, first + 2, last].filter((index) => !isUnfolded(columns, index)),
    ).toEqual([]);
  }
});

test('of more overwritten entries than fit, the first ones are shown', () => {
  const overwritten = [{ first: 7, count: 90_000 }];
  expect(headings({ last: 100_000, overwritten })).toMatch(/^1–6 7 8 9 10 11 .*–99999 100000$/);
});

test('a long command keeps its value', () => {
  expect(briefCommand('colour=green')).toBe('colour=green');
  expect(briefCommand('一个非常长的键名称=28')).toMatch(/^一个.*…=28$/);
  expect(briefCommand(`x=${'9'.repeat(500)}`)).toMatch(/^x=9{4,12}…$/);
});
