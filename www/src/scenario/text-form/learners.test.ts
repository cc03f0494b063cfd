// The `learners` line: how it may be written, what its run starts with, and its errors.

import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { RaftError } from '../../engine.js';
import { chineseError } from '../../i18n/zh/errors.js';
import { displayOf } from '../presentation/display.js';
import { suggest } from './completion.js';

const lines = (text: string): string => text.replaceAll(' / ', '\n');
const open = (text: string) => openCluster({ script: lines(text) });

test.each([
  ['servers 3 / learners 2', undefined],
  ['servers 3 / learners S4 S5', undefined],
  ['servers 3 / learners 5, 4', undefined],
  ['servers 3 / Learners: s4 and server 5', undefined],
  ['servers 3 / learners S4-S5', undefined],
  ['learners S4 S5', undefined],
  ['learners ２ / servers a b c', 'a,b,c,S4,S5'],
  ['servers a b c / learners S4 S5', 'a,b,c,S4,S5'],
  ['promote v / learners u v / servers a b c', 'a,b,c,u,v'],
  ['servers 3 / learners u，v', 'S1,S2,S3,u,v'],
  ['servers n1-n3 / learners n4-n5', 'n1,n2,n3,n4,n5'],
  ['servers Oslo Rome Bern / learners New York, Lima', 'Oslo,Rome,Bern,New York,Lima'],
  ['servers learners b c / learners u v / crash learners / write learners = 1', 'learners,b,c,u,v'],
  ['servers a b c / learners learners v / crash learners', 'a,b,c,learners,v'],
])('%j starts with three voters and two learners', async (text, names) => {
  using run = await open(text);
  expect(run.inspect(5).configuration).toMatchObject({ voters: [1, 2, 3], learners: [4, 5] });
  expect(displayOf(run).names?.join()).toBe(names);
  expect(run.experiment.title.en).toBe('5 servers');
  expect(run.runScript()).toBe(true);
  expect(run.failures()).toEqual([]);
});

test('learners cost no entry, and new servers and spares come after them', async () => {
  using run = await open('servers a b c / learners u / spares 1 / elect a / promote u / add w as learner');
  run.runScript();
  expect(
    run
      .log(4)
      .entries.map(({ text }) => text)
      .slice(1),
  ).toEqual(['S1 S2 S3 S4', 'S1 S2 S3 S4 + S5']);
  expect(displayOf(run).names).toEqual(['a', 'b', 'c', 'u', 'w']);
  expect(run.frame().servers).toHaveLength(6);
});

test('with no learners, the line changes nothing', async () => {
  using run = await open('learners 0 / logs 1 1 | 1 | 1');
  using plain = await open('logs 1 1 | 1 | 1');
  expect(run.experiment).toEqual(plain.experiment);
});

test.each([
  ['servers a b c u / learners U v', '"U" is a voter, so it cannot be a learner too'],
  ['servers a b "New York" u / learners u', 'so write: servers a b "New York"'],
  ['servers 5 / learners S4 S5', 'so write: servers 3'],
  ['servers 3 / learners S2', 'so write: learners S4'],
  ['servers a b / learners a b', 'a cluster needs a voter'],
  ['servers 0 / learners 2', 'a cluster needs a voter'],
  ['seed 1 / learners S1 S2', 'a cluster needs a voter'],
  ['servers 3 / learners S5', 'write: learners S4'],
  ['seed 1 / learners S99', 'write: learners S6'],
  ['servers 3 / learners 4', 'write either: learners S4; or: learners S4-S7'],
  ['servers 3 / learners u u', 'two servers are named "u"'],
  ['servers S2 S3 S4 / learners 1', 'a learner would be named "S4", as a voter is'],
  ['seed 1 / servers a b c learners u v', 'start a new line at "learners u v"'],
  ['servers 3 / learners none', '"none" is not a whole number from 0 to 24'],
  ['servers 3 / learners two', '"two" is not a whole number from 0 to 24'],
  ['servers 3 / learners 2 servers', '"servers"'],
  ['servers 3 / learners', 'the line is incomplete'],
  ['servers 24 / learners u v', 'at most 25 servers, learners included'],
  ['learners 2 / spares 19', 'and this text already has 7'],
  ['learners 1 / learners 2', '"learners" is set twice'],
  ['learners 1 / add S6 as learner', 'S6 is already a member'],
  ['logs 1 | 1 | 1 / learners 1', 'given logs need a cluster of only voters'],
  ['scenario figure-8 / learners 1', '"learners" cannot change a run that scenario or src names'],
  ['servers 3 / cluster {"learners": 1}', 'set "learners" with its own line'],
])('%j is an error of its line', async (text, message) => {
  const error = await open(text).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(RaftError);
  expect(error.message).toContain(message);
  expect(error.details).toMatchObject({ line: 2 });
  expect(chineseError(error)).toMatch(/^第 2 行：.*\p{Script=Han}/u);
});

test('the editor completes the word, and the learners’ names', () => {
  expect(suggest('lear', 'lear').options).toMatchObject([{ label: 'learners', info: expect.any(String) }]);
  const { options } = suggest('promote ', lines('servers a b / learners u'));
  expect(options.map(({ label }) => label)).toEqual(['a', 'b', 'u', 'leader']);
});
