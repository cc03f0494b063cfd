// History files: detection, conversion for the view, and the field for the initial value.

import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { detectKind } from '../../state/file-kind.js';
import { Workshop } from '../../workshop.js';
import { ImportedHistory, initialOption } from './imported.js';

const HISTORIES = new URL('../../../../raft-sim/tests/histories/', import.meta.url);
const workshop = new Workshop();
afterAll(() => workshop.dispose());

test('every format is detected as a history, whatever the file is called', () => {
  const names = readdirSync(HISTORIES).filter((name) => /\.(edn|txt|jsonl?)$/.test(name));
  expect(names.length).toBeGreaterThan(10);
  for (const name of names) {
    const text = readFileSync(new URL(name, HISTORIES), 'utf8');
    for (const called of [name, 'history.json']) expect(detectKind(called, text), name).toEqual({ is: 'history' });
  }
});

test('operations in any order, with any ids and a large clock, keep their lines and their part in a violation', async () => {
  const at = 1_700_000_000_000;
  const text = [
    { type: 'history', model: 'kv' },
    { id: 7, client: 2, op: 'get', key: 'x', call: at + 50, return: at + 60, status: 'ok', result: 1 },
    { id: 90, client: 1, op: 'put', key: 'x', value: 1, call: at, return: at + 10, status: 'ok' },
    { id: 3, client: 1, op: 'put', key: 'x', value: 2, call: at + 20, return: at + 30, status: 'ok' },
  ]
    .map((line) => JSON.stringify(line))
    .join('\n');
  const imported = new ImportedHistory(await workshop.readHistory(text));
  expect(imported.operations.map(({ id, calledMs, value }) => [id, calledMs, value])).toEqual([
    [0, 0, '1'],
    [1, 20, '2'],
    [2, 50, '1'],
  ]);
  expect(imported.locations.map(({ line }) => line)).toEqual([3, 4, 2]);
  expect(imported.fileTime(20)).toBe(at + 20);
  const [level] = imported.renumber(await workshop.check(text, 'linearizable')).levels;
  expect(level?.operations.toSorted()).toEqual([0, 1, 2]);
});

test.each(['nil', '0', '-3', 'true', '"5"', '"a b"', ':a'])(
  'the initial value %s is typed as in EDN',
  async (value) => {
    const text = `{:process 0 :type :invoke :f :read :value nil}\n{:process 0 :type :ok :f :read :value ${value}}`;
    const verdict = async (typed: string) => (await workshop.check(text, initialOption(typed))).levels[0]?.verdict;
    expect(await verdict(value)).toBe('holds');
    expect(await verdict('99')).toBe('violated');
  },
);
