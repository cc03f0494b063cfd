// @module-tag basic

import { expect, test } from 'vitest';
import { RaftError } from '../../engine/error.js';
import { CHART_IDS, DETAILS, hasClient, hasEntry, hasMessage, parseHighlight, reveals } from './highlight.js';
import { highlightText } from './highlight-text.js';

function errorOf(text: string): RaftError {
  try {
    parseHighlight(text);
  } catch (error) {
    if (error instanceof RaftError) return error;
  }
  throw new Error(`${text} gave no RaftError`);
}

test.each([
  ['S2', { kind: 'server', id: 2 }],
  ['#3', { kind: 'entries', server: null, first: 3, last: 3 }],
  ['#2-4', { kind: 'entries', server: null, first: 2, last: 4 }],
  ['S12#3', { kind: 'entries', server: 12, first: 3, last: 3 }],
  ['AppendEntries', { kind: 'messages', name: 'AppendEntries', from: null, to: null }],
  ['RequestVote:S1>S2', { kind: 'messages', name: 'RequestVote', from: 1, to: 2 }],
  ['S3-S1', { kind: 'link', a: 1, b: 3 }],
  ['client:a', { kind: 'client', name: 'a' }],
  ['chart:latency', { kind: 'chart', id: 'latency' }],
  ['vote', { kind: 'drawing', name: 'vote', server: null, to: null, index: null, word: null }],
  ['vote:S3>S2', { kind: 'drawing', name: 'vote', server: 3, to: 2, index: null, word: null }],
  ['copies:S1#3', { kind: 'drawing', name: 'copies', server: 1, to: null, index: 3, word: null }],
  ['quorums', { kind: 'detail', name: 'quorums' }],
])('%s is a target', (text, target) => {
  expect(parseHighlight(text)).toEqual([target]);
  expect(parseHighlight(highlightText(parseHighlight(text)))).toEqual([target]);
});

test('spaces and commas separate targets', () => {
  expect(parseHighlight(' \n')).toEqual([]);
  expect(parseHighlight(' S1,#2\n votes, ')).toHaveLength(3);
  expect(parseHighlight([...DETAILS, ...CHART_IDS.map((id) => `chart:${id}`)].join(' '))).toHaveLength(
    DETAILS.length + CHART_IDS.length,
  );
});

test.each([
  ['quorum', 'quorums'],
  ['s2', 'S2'],
  ['3', '#3'],
  ['latency', 'chart:latency'],
  ['chart:latncy', 'chart:latency'],
  ['appendentry', 'AppendEntries'],
  ['RequestVotes:S1>S2', 'RequestVote:S1>S2'],
  ['copis:#3', 'copies:#3'],
  ['clients:a', 'client:a'],
])('%s is refused with the suggestion %s', (name, suggestion) => {
  const { code, message, details } = errorOf(`S1 ${name}`);
  expect({ code, details }).toEqual({ code: 'unknownHighlight', details: { name, suggestion } });
  expect(message).toBe(`unknown highlight "${name}"; did you mean "${suggestion}"?`);
});

test.each([
  'S0',
  '#0',
  '#4-2',
  '#2-0',
  'S1-S1',
  'client:',
  'S1#',
  'vote:S1>',
  'vote:Bob',
  'copies:#0',
  'copies:3',
  '<b>',
  'constructor',
])('%s is refused by name', (name) => {
  expect(errorOf(name).message).toContain(`"${name}"`);
});

test('a very long text is refused', () => {
  expect(errorOf('S1 '.repeat(1000)).code).toBe('invalidArgument');
});

test('a target matches only what it names', () => {
  const highlight = parseHighlight('S2#3-4 #7 RequestVote:S1>S2 client:A votes');
  expect([2, 3, 4, 5, 7].filter((index) => hasEntry(highlight, 2, index, index))).toEqual([3, 4, 7]);
  expect([3, 7].filter((index) => hasEntry(highlight, 1, index, index))).toEqual([7]);
  expect(hasEntry(highlight, 1, 1, 9)).toBe(true);
  expect(hasMessage(highlight, 'RequestVote', 1, 2)).toBe(true);
  expect(hasMessage(highlight, 'RequestVote', 2, 1)).toBe(false);
  expect(hasMessage(highlight, 'RequestVoteReply', 1, 2)).toBe(false);
  expect(['a', 'b'].filter((name) => hasClient(highlight, name))).toEqual(['a']);
  expect(DETAILS.filter((detail) => reveals(highlight, detail))).toEqual(['votes']);
});

const NAMED = ['Alice', 'us-east', 'us-west', '北京', 'S1'];

test.each([
  ['Alice 北京 S2', 'S1 S4 S2'],
  ['us-east#2-3 #4', 'S2#2-3 #4'],
  ['us-west-us-east Alice-S4', 'S2-S3 S1-S4'],
  ['RequestVote:北京>us-east', 'RequestVote:S4>S2'],
  ['vote:北京>us-east copies:Alice#2', 'vote:S4>S2 copies:S1#2'],
  ['S1 client:Alice', 'S5 client:Alice'],
])('with names, %s is %s', (text, ids) => {
  expect(parseHighlight(text, NAMED)).toEqual(parseHighlight(ids));
});

test('a misspelt name is refused with the nearest one', () => {
  expect(() => parseHighlight('alice#2', NAMED)).toThrow('did you mean "Alice#2"?');
  expect(() => parseHighlight('quorum', NAMED)).toThrow('did you mean "quorums"?');
});
