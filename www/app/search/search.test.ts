// The search of the site bar, over the real lessons.

import { expect, test } from 'vitest';
import { readCurriculum, readPhrasings } from '../../../tools/scripts/site/course.mjs';
import { searchEntries } from '../../../tools/scripts/site/search-entries.mjs';
import { conceptsOf } from './concepts.js';
import { createSearch } from './search.js';
import { tokenize } from './tokenize.js';
import { EVERYDAY_WORDS } from './vocabulary.js';

const ask = createSearch(searchEntries());
const search = (query: string) => ask(query).entries;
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
  // Typos, unfinished words and filler words.
  ['byzantnie', ['byzantine']],
  ['split brian', ['split-brain']],
  ['lineariz', ['linearizable-or-not']],
  ['configurati', ['two-majorities', 'joint-consensus']],
  ['leadr electon', ['first-election']],
  ['什么是脑裂', ['split-brain']],
  ['what is Raft', ['single-point-of-failure']],
  // Questions in other words than any phrasing, some with words that no lesson has.
  ['leader cannot reach majority what happens', ['no-majority-no-progress']],
  ['does commitIndex need to be saved', ['replay-after-crash']],
  ['节点加入集群的条件', ['catch-up-first']],
  ['my boss wants four nodes, why is an odd count recommended', ['two-f-plus-one']],
  ['线上有台机器硬盘报废了，换新的要注意啥', ['wiped-disk']],
  ['候选人 got the same 票数', ['split-vote']],
  // A name of several words among unknown ones.
  ['copy-on-write 具体了解', ['copy-on-write']],
  ['figure 8 还没弄明白', ['figure-8']],
  // A symptom within its setting.
  ['half of my machines are gone and nothing works', ['no-majority-no-progress']],
  ['I have three nodes in my cluster and the leader node gives the client an old value', ['stale-read']],
  ['一个节点停了一天，再启动时 leader 已经没有那些日志了', ['install-snapshot']],
  ['when exactly is the election timer reset?', ['election-timer-reset']],
  ['may a leader commit before its own disk has the entry?', ['commit-before-own-fsync']],
  // Everyday words for a concept, chapter by chapter.
  ['my apply function throws an exception', ['failed-command']],
  ['can the leader overwhelm a follower', ['runaway-leader']],
  ['Follower 吃不消了要限流吗', ['runaway-leader']],
  ['would it work with a hundred machines', ['replicas-are-not-throughput']],
  ['is my data still there after a blackout', ['ack-before-fsync']],
  ['机房停电会怎样', ['ack-before-fsync']],
  ['I reformatted one of the machines', ['wiped-disk']],
  ['节点重装了系统', ['wiped-disk']],
  ['can writes be bundled', ['fsync-ceiling']],
  ['how many dead nodes can we withstand', ['two-f-plus-one']],
  ['只剩一台还能用吗', ['no-majority-no-progress']],
  ['someone unplugs the cable between the racks', ['split-brain', 'partition-heals']],
  ['会不会有两个老大', ['split-brain']],
  ['how do the machines pick a boss', ['first-election']],
  ['what postpones an election', ['election-timer-reset']],
  ['which messages put off the next election', ['election-timer-reset']],
  ['选举会被什么推迟', ['election-timer-reset']],
  ['the vote ends in a stalemate', ['split-vote']],
  ['两个候选人打平了', ['split-vote']],
  ['can a voter change its mind', ['higher-term-wins']],
  ['有个节点老是捣乱', ['rejoining-disrupts', 'removed-server-disrupts']],
  ['the leader is deaf', ['one-way-link']],
  ['does the slowest replica delay commits', ['slow-follower']],
  ['最慢的那台会拖后腿吗', ['slow-follower']],
  ['logs are out of sync', ['consistency-check', 'figure-7']],
  ['两边的日志对不上', ['consistency-check', 'figure-7']],
  ['who is eligible to lead', ['election-restriction']],
  ['谁有资格当 Leader', ['election-restriction']],
  ['what is the dummy record for', ['why-no-op']],
  ['前任遗留的日志怎么办', ['indirect-commit']],
  ['the leader falls asleep for a while', ['network-blip']],
  ['Leader 假死', ['network-blip']],
  ['the customer was charged twice', ['executed-twice']],
  ['can I put a load balancer in front', ['not-the-leader']],
  ['do the machines need NTP', ['lease-and-clock']],
  ['机器时间不准有影响吗', ['lease-and-clock']],
  ['can I query the nearest replica', ['follower-reads']],
  ['how do I prune the log', ['compaction']],
  ['日志把磁盘撑爆了', ['snapshot-is-the-table', 'compaction']],
  ['how to resize a cluster', ['two-majorities', 'joint-consensus', 'one-at-a-time']],
  ['an evicted node still pesters the others', ['removed-server-disrupts']],
  ['节点可以只旁听吗', ['learners']],
  ['Leader 怎么让位', ['transfer-leadership']],
  ['why not a unanimous decision', ['write-all']],
  ['what if a server cheats', ['byzantine']],
  ['one of the peers goes rogue', ['byzantine']],
  ['有节点造假怎么办', ['byzantine']],
  ['集群里出了内鬼', ['byzantine']],
])('"%s" has its lesson among the first three results', (query, wanted) => {
  const first = search(query).slice(0, 3);
  const lessons = first.filter(({ kind }) => kind === 'lesson').map(({ id }) => id);
  expect(
    lessons.filter((id) => wanted.includes(id)),
    lessons.join(' '),
  ).not.toEqual([]);
});

test.each([
  ['who uses raft', 'five-minutes'],
  ['Who is using Raft?', 'five-minutes'],
  ['Chubby', 'zookeeper-sessions'],
  ['GFS', 'zookeeper-sessions'],
  ['does HDFS use raft', 'zookeeper-sessions'],
  ['谁在用 Raft', 'five-minutes'],
  ['raft 入门', 'five-minutes'],
  ['会话一致性', 'consistency-ladder'],
  ['写后读', 'consistency-ladder'],
  ['什么是写后读一致性', 'consistency-ladder'],
  ['retry', 'executed-twice'],
  ['retries', 'executed-twice'],
  ['重试', 'executed-twice'],
  ['retransmit', 'slow-follower'],
])('"%s" finds %s first', (query, id) => {
  expect(search(query)[0]?.id).toBe(id);
});

test('a term of the glossary is found by a synonym', () => {
  expect(search('quorum')).toContainEqual(expect.objectContaining({ kind: 'term', id: 'majority' }));
});

test('a question lists only the terms of the glossary that it names', () => {
  const terms = search('how is split brain prevented').filter(({ kind }) => kind === 'term');
  expect(terms.map(({ id }) => id)).toEqual(['split-brain']);
});

test('a word that exists is not taken for a typo', () => {
  expect(search('stale').map(({ id }) => id)).not.toContain('state-machine');
});

test.each(['', '  ', '?!', 'qqqqzzzz', 'why is the qqqqzzzz', 'how to cook pasta', '红烧肉怎么做', 'constructor'])(
  '"%s" finds nothing',
  (query) => {
    expect(search(query)).toEqual([]);
  },
);

test.each(['what if a server yodels', 'my cluster goes bananas', '节点唱歌怎么办', '有节点疯了'])(
  '"%s" matches only the setting, and finds nothing',
  (query) => {
    expect(ask(query)).toEqual({ entries: [], onlyCommonWords: true });
  },
);

test.each([
  ['the leader keeps yodelling', 'leader'],
  ['任期和唱歌', 'term'],
])('"%s" matches only a common word, and lists only what is named after it', (query, term) => {
  const { entries, onlyCommonWords } = ask(query);
  expect(onlyCommonWords).toBe(true);
  expect(entries).toContainEqual(expect.objectContaining({ kind: 'term', id: term }));
  expect(entries.filter(({ kind }) => kind === 'lesson').length).toBeLessThanOrEqual(3);
});

test.each([
  'leader',
  'server',
  'leader cr',
  '节点数',
  'snapshot yodels',
  'leader commits an entry and yodels',
  'qqqqzzzz',
])('"%s" is not said to match only a common word', (query) => {
  expect(ask(query).onlyCommonWords).toBe(false);
});

test('every concept is one that the lessons know, and has everyday words in both languages', () => {
  const known = new Set(
    searchEntries().flatMap(({ title, topics, keywords, phrasings, text }) =>
      tokenize([title.en, ...topics, ...keywords, ...phrasings, text].join('\n')),
    ),
  );
  for (const [concept, words] of Object.entries(EVERYDAY_WORDS)) {
    expect(tokenize(concept), concept).not.toEqual([]);
    expect(
      tokenize(concept).filter((term) => !known.has(term)),
      concept,
    ).toEqual([]);
    expect(words, concept).toMatch(/^[a-z].*\p{Script=Han}/su);
  }
});

test('each part of a combination of everyday words is one term', () => {
  const combinations = Object.values(EVERYDAY_WORDS)
    .flatMap((words) => words.split(','))
    .filter((word) => word.includes('+'));
  expect(combinations.filter((word) => word.split('+').some((part) => tokenize(part).length !== 1))).toEqual([]);
});

test('a combination needs its words close together, in any order', () => {
  expect(conceptsOf('the election is deferred')).toEqual(['reset election timer']);
  expect(conceptsOf('defer the fsync of an entry during an election')).toEqual([]);
});

test.each([
  'slow slower slowest',
  'safe safer safest',
  'big bigger biggest',
  'busy busier busiest',
  'new newer newest',
  'few fewer fewest',
  '慢 更慢 最慢',
])('"%s" are one term', (forms) => {
  expect(new Set(tokenize(forms).filter((term) => !/[更最]/.test(term))).size).toBe(1);
});

test.each([
  ['leader', 'lead'],
  ['server', 'serve'],
  ['learner', 'learn'],
  ['timer', 'time'],
  ['number', 'numb'],
  ['latest', 'late'],
  ['later', 'late'],
])('"%s" is not a form of "%s"', (word, other) => {
  expect(tokenize(word)).not.toEqual(tokenize(other));
});

test('nouns in -er and -est still match their plurals and translations', () => {
  const terms = tokenize('leader follower server request cluster');
  expect(tokenize('leaders followers servers requests clusters')).toEqual(terms);
  expect(tokenize('领导者 跟随者 节点 请求 集群')).toEqual(terms);
});

test('every lesson has at least three phrasings in each language', () => {
  const phrasings = readPhrasings();
  const lessons = readCurriculum().chapters.flatMap(({ lessons }) => lessons);
  expect(Object.keys(phrasings).sort()).toEqual(lessons.sort());
  for (const [id, { en, zh }] of Object.entries(phrasings)) {
    expect(new Set(en.filter((text) => !/\p{Script=Han}/u.test(text))).size, id).toBeGreaterThanOrEqual(3);
    expect(new Set(zh.filter((text) => /\p{Script=Han}/u.test(text))).size, id).toBeGreaterThanOrEqual(3);
  }
});

test('every phrasing has its lesson among the first three results', { tags: 'full' }, () => {
  const missed = Object.entries(readPhrasings()).flatMap(([lesson, { en, zh }]) =>
    [...en, ...zh].filter((text) =>
      search(text)
        .slice(0, 3)
        .every(({ id }) => id !== lesson),
    ),
  );
  expect(missed).toEqual([]);
});

test.each([
  ['unknown words', (text: string) => `qqqqzzzz ${text} 鹦鹉螺`],
  ['a setting', (text: string) => `We run a cluster of three nodes. ${text}`],
])('beside %s, the title of each lesson still finds it', { tags: 'full' }, (_, wrap) => {
  const lessons = searchEntries().filter(({ kind }) => kind === 'lesson');
  const missed = lessons.flatMap(({ id, title }) =>
    [title.en, title.zh].filter((text) =>
      search(wrap(text))
        .slice(0, 3)
        .every((found) => found.id !== id),
    ),
  );
  expect(missed).toEqual([]);
});

test('fillers, inflections, synonyms and the language make no difference', () => {
  expect(tokenize('What happens when the nodes are rebooted?')).toEqual(['server', 'restart']);
  expect(tokenize('如果机器重启了会怎么样？')).toEqual(['server', 'restart']);
  expect(tokenize('commit_index')).toEqual(tokenize('commitIndex'));
});

test('other Chinese is split into pairs of characters, which span no punctuation', () => {
  expect(tokenize('脑裂，幂等性Leader §5.4.2')).toEqual(['脑裂', '幂等', '等性', 'leader', '5.4.2']);
});
