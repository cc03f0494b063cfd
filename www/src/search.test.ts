// The search of the site bar, over the real lessons.

import { expect, test } from 'vitest';
import { readCurriculum } from '../../scripts/lib/course.mjs';
import { searchEntries } from '../../scripts/lib/search-entries.mjs';
import { createSearch } from '../app/search/search.js';
import { tokenize } from '../app/search/tokenize.js';

const search = createSearch(searchEntries());
const chapter = (name: string) => readCurriculum().chapters.find(({ id }) => id === name)?.lessons ?? [];

test.each<[string, string[]]>([
  ['no-op', ['why-no-op']],
  ['Figure 8', ['figure-8']],
  ['votedFor', ['forget-the-vote']],
  ['nextIndex', ['consistency-check', 'fast-backup']],
  ['split brain', ['split-brain']],
  ['stale read', ['stale-read']],
  ['ReadIndex', ['read-index']],
  ['exactly once', ['executed-twice']],
  ['InstallSnapshot', ['install-snapshot']],
  ['copy-on-write', ['copy-on-write']],
  ['joint consensus', ['joint-consensus']],
  ['pre-vote', ['rejoining-disrupts']],
  ['ZooKeeper', ['zookeeper-sessions']],
  ['Byzantine', ['byzantine']],
  ['脑裂', ['split-brain']],
  ['持久化', chapter('persistence')],
  ['快照', ['snapshot-is-the-table', 'install-snapshot']],
  ['线性一致', ['linearizable-or-not']],
  ['成员变更', ['two-majorities', 'joint-consensus']],
  // Case, hyphens, spaces and full-width letters.
  ['NOOP', ['why-no-op']],
  ['no op', ['why-no-op']],
  ['split-brain', ['split-brain']],
  ['read index', ['read-index']],
  ['ｐｒｅｖｏｔｅ', ['rejoining-disrupts']],
  // Typos, unfinished words and questions.
  ['byzantnie', ['byzantine']],
  ['split brian', ['split-brain']],
  ['lineariz', ['linearizable-or-not']],
  ['什么是脑裂', ['split-brain']],
])('"%s" has its lesson among the first three results', (query, wanted) => {
  const first = search(query).slice(0, 3);
  const lessons = first.filter(({ kind }) => kind === 'lesson').map(({ id }) => id);
  expect(
    lessons.filter((id) => wanted.includes(id)),
    lessons.join(' '),
  ).not.toEqual([]);
});

test('a term of the glossary is found by a synonym', () => {
  expect(search('quorum')).toContainEqual(expect.objectContaining({ kind: 'term', id: 'majority' }));
});

test('a word that exists is not taken for a typo', () => {
  expect(search('stale').map(({ id }) => id)).not.toContain('state-machine');
});

test.each(['', '  ', '?!', 'qqqqzzzz'])('"%s" finds nothing', (query) => {
  expect(search(query)).toEqual([]);
});

test('Chinese is split into pairs of characters, apart from Latin words', () => {
  expect(tokenize('新Leader的持久化, no-op')).toEqual(['新', 'Leader', '的持', '持久', '久化', 'no', 'op']);
});
