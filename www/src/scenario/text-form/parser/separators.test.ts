// Commands that are joined or wrapped, and texts that have lost their line ends. ` / ` separates the lines of a text.
// @module-tag basic

import { expect, test } from 'vitest';
import { openCluster } from '../../../../testing/open-cluster.js';
import { failureOf } from '../../../engine/error.js';
import { chineseError } from '../../../i18n/zh/errors.js';
import { record } from '../../../publish/markdown/recorder.js';
import { parse } from './parse.js';

const read = (text: string) => parse(text.replaceAll(' / ', '\n'));
const failureIn = async (script: string) => failureOf(await openCluster({ script }).catch((error) => error));

test.each([', ', '，', ' then ', ' and ', ' && ', ', and then '])(
  '%j between commands gets advice',
  async (separator) => {
    const line = `crash S2${separator}write y = "a, heal"`;
    const failure = await failureIn(`servers 3\nbutton "B": ${line}`);
    expect(failure).toMatchObject({ reason: 'joinedInButton', details: { line: 2 } });
    for (const message of [failure.message, chineseError(failure)])
      expect(message).toContain('crash S2; write y = "a, heal"');
    expect(() => read(line)).toThrow('start a new line at "write y');
  },
);

test.each([
  ' title Failover servers 3 elect S1 write x = 1 > S1 commits. ',
  ' > At first. servers 3 elect S1 write x = 1 > S1 commits. ',
  ' seed 2 # why servers 3 elect S1 write x = 1 > S1 commits. ',
  ' # Failover servers 3 elect S1 > S1 leads. ',
  ' // Failover scenario figure-8 ',
  ' servers 3 elect S1 ',
  ' servers A B C elect A > A leads. ',
  ' allow crash servers 3 elect S1 ',
])('the error of %j is about its line ends', async (text) => {
  const failure = await failureIn(text);
  expect(failure.message).toMatch(/^line 1: .*lost its line ends/);
  expect(chineseError(failure)).toContain('换行');
});

test.each(['show ring', 'allow crash'])('the commands report lost line ends after %s', async (option) => {
  await expect(record(` ${option} servers 3 elect S1 `)).rejects.toThrow('lost its line ends');
});

test.each([
  'servers A B C / add "learner" / add learner D',
  'servers voter learner / change voter learner',
  '  button "Go": crash S2; /   elect S1',
  'button "Go": crash S2 /     elect S1',
  'servers 3 / button "Go": crash S2; /   > A caption.',
  'title How servers elect a leader',
  'title How to elect S1',
  'elect S1 # or elect S2',
  'button "Go": crash S1; crash S2; write x = 1',
])('%j has no warning', (text) => {
  expect(read(text).warnings).toBeUndefined();
});
