import { expect, test } from 'vitest';
import { createStruct, type Fields, preview } from '../../debug-engine/rust-value.js';
import { changesBetween, isWithin } from './changes.js';

const struct = (name: string, fields: Fields) => Object.assign(createStruct(name), fields);
const entry = (term: number) => struct('Entry', { term });
const node = (terms: number[], state = struct('Follower', { leader: 'None' })) =>
  struct('Node', { id: 1, log: struct('Log', { entries: terms.map(entry) }), state });

test('a change deep in self is named by its path', () => {
  expect(changesBetween({ self: node([1, 1, 1]) }, { self: node([1, 2]) })).toEqual([
    { path: 'self.log.entries[1].term', from: 1, to: 2 },
    { path: 'self.log.entries[2]', from: entry(1), to: undefined },
  ]);
  expect(changesBetween({ self: node([1]) }, { self: node([1]) })).toEqual([]);
});

test('a long log keeps its positions, and an entry that is no longer shown was not removed', () => {
  const [short, long] = [{ log: ['… 7 earlier', 70, 80] }, { log: ['… 8 earlier', 80, 90] }];
  expect(changesBetween(short, long)).toEqual([{ path: 'log[9]', to: 90 }]);
  expect(changesBetween(long, short)).toEqual([{ path: 'log[9]', from: 90 }]);
  expect(changesBetween({ log: [0, 10] }, { log: ['… 1 earlier', 10, 20] })).toEqual([{ path: 'log[2]', to: 20 }]);
});

test('another variant is one change, also if its fields are the same', () => {
  const state = struct('Candidate', { leader: 'None' });
  expect(changesBetween({ self: node([]) }, { self: node([], state) })).toMatchObject([
    { path: 'self.state', to: state },
  ]);
});

test('a new variable is a change, and one that leaves its scope is not', () => {
  expect(changesBetween({ old: 1, fresh: null }, { old: null, fresh: false })).toEqual([{ path: 'fresh', to: false }]);
});

test('a preview says where it is cut', () => {
  expect(preview(node([1]), 100)).toBe(
    'Node { id: 1, log: Log { entries: [Entry { term: 1 }] }, state: Follower { leader: None } }',
  );
  expect(preview(struct('Command', { 0: '"x"' }), 40)).toBe('Command("x")');
  expect(preview(node([1]), 10)).toBe('Node { id: 1, … }');
});

test('a field is not within another whose name begins its own', () => {
  expect(['self.log', 'self.log[0]', 'self.logs'].map((path) => isWithin(path, 'self.log'))).toEqual([
    true,
    true,
    false,
  ]);
});
