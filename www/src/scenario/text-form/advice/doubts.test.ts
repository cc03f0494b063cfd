// Lists of names, and errors that name their cause. `; ` separates lines.
// @module-tag basic

import { expect, test } from 'vitest';
import { openCluster } from '../../../../testing/open-cluster.js';
import { failureOf } from '../../../engine/error.js';
import { chineseError } from '../../../i18n/zh/errors.js';
import { parse } from '../parser/parse.js';

const lines = (text: string) => text.replaceAll('; ', '\n');

test.each([
  ['servers S1-S3', 'S1|S2|S3'],
  ['servers S1–S3', 'S1|S2|S3'],
  ['servers S1-3', 'S1|S2|S3'],
  ['servers n1 ... n3', 'n1|n2|n3'],
  ['servers A to C', 'A|B|C'],
  ['servers a...c', 'a|b|c'],
  ['servers node-01-node-03', 'node-01|node-02|node-03'],
  ['servers 节点1到节点3', '节点1|节点2|节点3'],
  ['servers L F1-F2', 'L|F1|F2'],
  ['servers L, S1 through S3', 'L|S1|S2|S3'],
  ['servers A B; change A C-E', 'A|B|C|D|E'],
  ['servers a b a-b; change a-b', 'a|b|a-b'],
  ['servers dc1-1 dc1-2; add dc1-3', 'dc1-1|dc1-2|dc1-3'],
  ['servers New York, London, Tokyo', 'New York|London|Tokyo'],
  ['servers "New York", Rome and Hong Kong # three', 'New York|Rome|Hong Kong'],
  ['servers 机房 1，机房 2', '机房 1|机房 2'],
  ['servers Node 0, Node 1', 'Node 0|Node 1'],
  ['servers Node A, Node B', 'A|B'],
  ['servers A, B, and C', 'A|B|C'],
  ['servers A B, C', 'A|B|C'],
])('%s names %s', (text, names) => {
  expect(parse(lines(text)).settings.names).toEqual(names.split('|'));
});

test.each([
  'servers A',
  'servers A B C;',
  'servers "New York", "Hong Kong"',
  'show sequence, diagram',
  'show sequence # a sequence diagram',
  'rule pre-vote on; elect S1; rule pre-vote off',
  'servers node-1',
  'servers us-east',
  'servers "S1-S3"',
  'logs 11 12 | 11',
  'logs 10 | 10 | 21',
  'logs 1 | 1 | -',
  '# a comment; elect S1',
  '#v1:abc',
  '',
])('%j has no warning', (text) => {
  expect(parse(lines(text)).warnings).toBeUndefined();
});

test('a text of only comments has a warning', () => {
  expect(parse('// elect S1\n# crash S1').warnings).toEqual([
    expect.stringMatching(/^line 1: every line is a comment/),
  ]);
});

test.each([
  ['rule zzzzzz off', 'notAmongRules', /the rules are .*pre-vote/, /可用的规则.*pre-vote/],
  ['// elect S1', 'onlyComments', /every line is a comment/, /每一行都是注释/],
  ['servers S1-S99999999999', 'tooManyNames', /at most 25/, /25/],
  ['servers 3; elect S1; isolate S1; remove S2; add S4 as learner', 'earlierChange', /first commit/, /要先提交/],
  ['servers 3; elect S1; add S4 as learner; isolate S1; remove S2; add S4', 'earlierChange', /previous/, /上一次/],
  [
    'servers 3; elect S1; isolate S1; add S4 as voter',
    'learnerUncommitted',
    /S4 first joins as a learner/,
    /S4 要先以 Learner/,
  ],
  ['servers 3; elect S1; isolate S1; add S4 nowait', 'learnerUncommitted', /reaches no majority/, /多数派/],
  ['servers 3; elect S1; crash S4; add S4', 'learnerStopped', /S4 cannot become a voter/, /S4 已停止/],
  [
    'servers A B; elect A; add C as learner; isolate C; write x = 1; wait 4s; promote C',
    'learnerBehind',
    /: C cannot/,
    /：C.*追上/,
  ],
  ['servers 3; rule no-op off; elect S1; remove S2', 'changeBeforeCommit', /its own term/, /当前任期/],
  ['servers 3; elect S1; transfer S2 nowait; remove S3', 'changeInTransfer', /transfer/, /移交/],
  ['servers 5; elect S1; crash S4 S5; change S1 S4 S5', 'changeUncommitted', /old and the new/, /新旧/],
  ['servers 1; elect S1; remove S1', 'lastVoter', /no voter/, /至少/],
])('%s is refused as %s', async (text, reason, english, chinese) => {
  const failure = failureOf(await openCluster({ script: lines(text) }).catch((error) => error));
  expect(failure).toMatchObject({ reason, message: expect.stringMatching(english) });
  expect(chineseError(failure)).toMatch(chinese);
});
