// Doubtful texts keep their meaning and get a warning, and errors name their cause. `; ` separates lines.

import { expect, test } from 'vitest';
import { openCluster } from '../../../../testing/open-cluster.js';
import { failureOf } from '../../../engine/error.js';
import { chineseError } from '../../../i18n/zh/errors.js';
import { parse } from '../parser/parse.js';

const lines = (text: string) => text.replaceAll('; ', '\n');

test.each([
  ['servers S1-S3', 1, 'servers S1 S2 S3'],
  ['servers S1..S5', 1, 'servers S1 S2 S3 S4 S5'],
  ['servers A-E', 1, 'servers A B C D E'],
  ['servers a...c', 1, 'servers a b c'],
  ['servers S1-3', 1, 'servers S1 S2 S3'],
  ['servers node-01-node-03', 1, 'servers node-01 node-02 node-03'],
  ['servers 节点1到节点3', 1, 'servers 节点1 节点2 节点3'],
  ['servers L F1-F2', 2, 'servers L F1 F2'],
  ['servers S1 through S4', 3, 'servers S1 S2 S3 S4'],
  ['servers A B; change A C-E', 2, 'server: C D E'],
  ['servers New York, London, Hong Kong', 5, 'servers "New York" London "Hong Kong"'],
  ['servers "New York", Rome and Hong Kong # three', 4, 'servers "New York" Rome "Hong Kong"'],
  ['servers 3; show sequence diagram', 3, 'line 2: "sequence diagram" is read as two views'],
  ['servers 3; show sequence; show caption', 3, 'write one line: show sequence caption'],
  ['servers 3; height 200; height 300', 3, 'line 2: a later "height" line replaces this one'],
  ['servers S1-S99999999999', 1, 'at most 25'],
])('%s has %i servers, and a warning', (text, servers, advice) => {
  expect(parse(lines(text))).toMatchObject({ settings: { servers }, warnings: [expect.stringContaining(advice)] });
});

test.each([
  'servers A',
  'servers A, B, and C',
  'servers A B C;',
  'servers Node A, Node B',
  'servers "New York", "Hong Kong"',
  'show sequence, diagram',
  'show sequence # a sequence diagram',
  'rule pre-vote on; elect S1; rule pre-vote off',
  'servers node-1',
  'servers us-east',
  'servers "S1-S3"',
  'servers a b a-b',
  'servers dc1-1 dc1-2; add dc1-3',
  'logs 11 12 | 11',
  'logs 10 | 10 | 21',
  'logs 1 | 1 | -',
  '# a comment; elect S1',
  '#v1:abc',
  '',
])('%j has no warning', (text) => {
  expect(parse(lines(text)).warnings).toBeUndefined();
});

test.each([
  ['log S1: 1; log S2: 112', 'line 2: "112" is read as one term; terms need spaces between them, as in "1 1 2"'],
  ['// elect S1; # crash S1', 'line 1: every line is a comment; remove the # or // before a line that should run'],
])('%s has a warning', (text, warning) => {
  expect(parse(lines(text)).warnings).toEqual([warning]);
});

test.each([
  ['rule zzzzzz off', 'notAmongRules', /the rules are .*pre-vote/, /可用的规则.*pre-vote/],
  ['// elect S1', 'onlyComments', /every line is a comment/, /每一行都是注释/],
  ['servers S1-S3; elect S2', 'nameInRange', /name each server: S1 S2 S3/, /逐个写出：S1 S2 S3/],
  ['logs 112 | 11 | 1', 'logsRunTogether', /terms need spaces.*"1 1 2"/, /空格.*"1 1 2"/],
  ['servers 3; elect S1; isolate S1; remove S2; add S4 as learner', 'earlierChange', /first commit/, /要先提交/],
  ['servers 3; elect S1; add S4 as learner; isolate S1; remove S2; add S4', 'earlierChange', /previous/, /上一次/],
  [
    'servers 3; elect S1; isolate S1; add S4 as voter',
    'learnerUncommitted',
    /S4 first joins as a learner/,
    /S4 要先以 Learner/,
  ],
  ['servers 3; elect S1; isolate S1; add S4 nowait', 'learnerUncommitted', /reaches no majority/, /多数派/],
  ['servers 3; elect S1; crash S4; add S4', 'learnerBehind', /S4 cannot become a voter/, /S4.*追上/],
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
