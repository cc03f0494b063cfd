// Numbers that the parser would read in two parts, or as a server. `; ` separates lines.

import { expect, test } from 'vitest';
import { parse } from '../parser/parse.js';

const read = (text: string) => parse(text.replaceAll('; ', '\n'));

function errorOf(text: string): unknown {
  try {
    return read(text);
  } catch (error) {
    return error;
  }
}

test.each([
  ['restore S3 1,500ms', 'restore S3 1500ms', 'restore S3 S1 500ms'],
  ['restore S3 1,5s', 'restore S3 1.5s', 'restore S3 S1 5s'],
  ['restore 3 1，5 s # slow', 'restore 3 1.5 s', 'restore 3 S1 5 s'],
  ['restore S3 1。5s', 'restore S3 1.5s', 'restore S3 S1 5s'],
  ['disk S2 1 500ms', 'disk S2 1500ms', 'disk S2 S1 500ms'],
  ['disk 2 1\u202f500ms nowait', 'disk 2 1500ms nowait', 'disk 2 S1 500ms nowait'],
  ['clock leader 2,5%', 'clock leader 2.5%', 'clock leader S2 5%'],
  ['snapshot S1 2', 'snapshot S1 keep 2', 'snapshot S1 S2'],
  ['snapshot leader 2 nowait', 'snapshot leader keep 2 nowait', 'snapshot leader S2 nowait'],
  ['servers A "B b"; snapshot A 2', 'snapshot A keep 2', 'snapshot A "B b"'],
])('%s has two readings', (text, one, other) => {
  expect(errorOf(text)).toMatchObject({ reason: 'ambiguousNumber', args: { one, other } });
});

test.each([
  ['wait 1,500ms', 'wait 1500ms'],
  ['wait 1,5s', 'wait 1.5s'],
  ['wait 1,500s', 'wait 1.500s'],
  ['wait 2 000 ms', 'wait 2000 ms'],
  ['timeouts 1s 1,5s', 'timeouts 1s 1.5s'],
  ['slow S1 S3 1,500ms', 'slow S1 S3 1500ms'],
  ['slow S2 1,500ms', 'slow S2 S1 500ms'],
  ['loss S1 S2 0,5%', 'loss S1 S2 0.5%'],
  ['clock S1 +1,500ms', 'clock S1 +1500ms'],
  ['clock S1 1,5%', 'clock S1 1.5%'],
  ['clock S2 97,5%', 'clock S2 97.5%'],
  ['clock S2 0,5%', 'clock S2 0.5%'],
  ['servers 3; clock S2 4,5%', 'clock S2 4.5%'],
  ['clock S2 12,5%', 'clock S2 12.5%'],
  ['snapshot S1 1', 'snapshot S1 keep 1'],
  ['speed 0,5', 'speed 0.5'],
  ['end 1,5s', 'end 1.5s'],
  ['servers n0 n1; snapshot n0 1', 'snapshot n0 keep 1'],
])('%s is an error that offers %s', (text, meant) => {
  expect(errorOf(text)).toMatchObject({ reason: 'misreadNumber', args: { meant } });
});

test('a button has the same error', () => {
  expect(errorOf('servers 3; button "Go": snapshot S1 2')).toMatchObject({
    reason: 'ambiguousNumber',
    details: { line: 2 },
  });
});

test.each<[text: string, fields: object]>([
  ['snapshot 1 2', { servers: [1, 2], keep: 0 }],
  ['snapshot S1, 2', { servers: [1, 2], keep: 0 }],
  ['snapshot S1 2 keep 3', { servers: [1, 2], keep: 3 }],
  ['crash S2 3', { servers: [2, 3] }],
  ['disk S2,3 900ms', { targets: [2, 3], state: 900 }],
  ['disk 2 3 900ms', { targets: [2, 3], state: 900 }],
  ['disk S2 3 2s', { targets: [2, 3], state: 2000 }],
  ['disk 2,900ms', { targets: [2], state: 900 }],
  ['servers n-1 n-2; disk n-1,900ms', { targets: [1], state: 900 }],
  ['slow S1 3 300ms', { ends: [1, 3], time: 300 }],
  ['append wait 1,500ms', { key: 'wait 1,500ms' }],
  ['end 1,200ms; timeouts 150,300ms; crash S1', { servers: [1] }],
])('%s keeps its meaning', (text, fields) => {
  expect(read(text).statements).toMatchObject([fields]);
});
