// A line with two readings is an error, and the corrected line in its message works. ` / ` separates lines.

import { expect, test } from 'vitest';
import { openCluster } from '../../../../testing/open-cluster.js';
import { failureOf } from '../../../engine/error.js';
import { chineseError } from '../../../i18n/zh/errors.js';
import { parse } from '../parser/parse.js';

const lines = (text: string): string => text.replaceAll(' / ', '\n');

/** The English and the Chinese message of an error that has this reason and this line. */
async function messagesOf(text: string, reason: string, line: number): Promise<string[]> {
  const failure = await openCluster({ script: lines(text) }).then(() => expect.unreachable(), failureOf);
  expect(failure).toMatchObject({ reason, details: { line } });
  expect(failure.message).toMatch(new RegExp(`^line ${line}: `));
  expect(chineseError(failure)).toMatch(new RegExp(`^第 ${line} 行：.*\\p{sc=Han}`, 'u'));
  return [failure.message, chineseError(failure)];
}

test.for<[wrong: string, reason: string, meant: string, line?: number]>([
  ['write x = "abc', 'strayQuote', 'write x = "abc"'],
  ['write x=“abc # a note', 'strayQuote', 'write x="abc" # a note'],
  ['write x = abc"', 'strayQuote', 'write x = "abc"'],
  ["read 'x", 'strayQuote', 'read "x"'],
  ['append "SET 5', 'strayQuote', 'append "SET 5"'],
  ['write x = 1 as "bob', 'strayQuote', 'write x = 1 as "bob"'],
  ['append order #12', 'hashWord', 'append "order #12"'],
  ['append tag #raft to S1', 'hashWord', 'append "tag #raft" to S1'],
  ['append move x to 2', 'clauseInLabel', 'append "move x to 2"'],
  ['append move x to 2', 'clauseInLabel', 'append move x to S2'],
  ['append stop at 3 as bob nowait', 'clauseInLabel', 'append "stop at 3" as bob nowait'],
  ['append move x from S1 to S2', 'clauseInLabel', 'append "move x from S1" to S2'],
  ['write k = v #2', 'hashWord', 'write k = "v #2"'],
  ['write color = #fff', 'hashWord', 'write color = "#fff"'],
  ['write k = 1.', 'finalFullStop', 'write k = "1."'],
  ['read k. as bob', 'finalFullStop', 'read k as bob'],
  ['read k: as bob', 'finalColon', 'read "k:" as bob'],
  ['delete k:', 'finalColon', 'delete k'],
  ['append k: += a', 'finalColon', 'append "k:" += a'],
  ['logs 112 | 112', 'logsRunTogether', 'logs 1 1 2 | 1 1 2'],
  ['log S1: 1 / log S2: 112', 'logsRunTogether', 'log S2: 1 1 2', 3],
  ['partition S1 S2,S3 S4', 'ambiguousGroups', 'partition S1 S2 | S3 S4'],
  ['logs 1 1, 1, 1', 'ambiguousGroups', 'logs 1 1 | 1 | 1'],
  ['partition S1 and S2, S3 and S4', 'ambiguousGroups', 'partition S1 S2 | S3 S4'],
  ['partition S1 and S2, S3', 'ambiguousGroups', 'partition S1 S2 | S3'],
  ['partition S1 and S2, S3 S4 S5', 'ambiguousGroups', 'partition S1 S2 | S3 S4 S5'],
  ['partition S1 and S2, S3, S4 and S5', 'ambiguousGroups', 'partition S1 S2 | S3 | S4 S5'],
  ['partition S1 | S2; S3', 'ambiguousGroups', 'partition S1 | S2 | S3'],
  ['logs (1,1) (1,2) | (1,1)', 'ambiguousGroups', 'logs 1 1 1 2 | 1 1'],
  ['isolate S1 S2, S3 S4', 'groupsInIsolate', 'partition S1 S2 | S3 S4'],
  ['isolate (S1 S2) (S3)', 'groupsInIsolate', 'partition S1 S2 | S3'],
  ['note S2 S3 have a copy', 'secondTarget', 'note S2: S3 have a copy'],
  ['button "Go": crash S2 /   write x = 1', 'wrappedButton', 'button "Go": crash S2; write x = 1', 3],
  ['button "Go": crash S2; # first /   heal', 'wrappedButton', 'button "Go": crash S2; heal', 3],
  ['> S1 sends the entry / > to S2.', 'wrappedCaption', '> S1 sends the entry to S2.'],
  ['> The leader sends its entry to / > S2 and S3.', 'wrappedCaption', '> The leader sends its entry to S2 and S3.'],
  ['> S1 has: /  / > x = 1, / > / > 2 copies. / > Done', 'wrappedCaption', '> S1 has: x = 1, 2 copies.'],
  ['> Leader 把日志 / > 复制给 / > S2。', 'wrappedCaption', '> Leader 把日志复制给 S2。'],
  ['allow[crash|write]', 'bracketAfterOption', 'allow crash write'],
  ['show(rows)', 'bracketAfterOption', 'show rows'],
  ['show sequence / show caption', 'showTwice', 'show sequence caption', 3],
])('%s is refused as %s, with the line %s', async ([wrong, reason, meant, line = 2]) => {
  for (const message of await messagesOf(`servers 5 / ${wrong}`, reason, line)) expect(message).toContain(meant);
  expect(parse(meant).warnings).toBeUndefined();
});

test.for<[text: string, reason: string, line: number, advice: string]>([
  ['servers A B C / append move x to 2', 'clauseInLabel', 2, 'append move x to B'],
  ['write x+=1', 'notAnAssignment', 1, '"+="'],
  ['write x = [1', 'openBracket', 1, '"[1"'],
  ['button "Write": write x = "abc', 'strayQuote', 1, 'write x = "abc"'],
  ['append SET 5; crash S1', 'joinedInScript', 1, 'crash S1'],
  ['log S2: (1,1) (1,2)', 'groupsInLog', 1, 'log S1: 1 1 2'],
  ['servers A B C / change A B then heal', 'joinedInScript', 2, 'heal'],
  ['servers A B C / button "B": change B C D, heal', 'joinedInButton', 2, 'change B C D; heal'],
  ['servers A B C / change A B heal', 'commandAsName', 2, '"heal"'],
  ['servers A B C / add learner', 'roleAsName', 2, 'as learner'],
  ['servers A B / add C-E', 'oneMemberOnly', 2, 'change'],
  ['servers 3 / change S3 to S4', 'unexpectedWord', 2, '"to"'],
  ['servers 3 / change S1 S2 S3 to S4 S5 S6', 'unexpectedWord', 2, '"to"'],
  ['height 200 / height 300', 'setTwice', 2, '"height"'],
  ['show ring / show rows', 'setTwice', 2, '"show"'],
  ['show sequence diagram', 'sequenceDiagram', 1, '"sequence, diagram"'],
  ['title Failover servers 3 elect S1 > S1 leads.', 'lostLineEnds', 1, 'raft'],
  ['servers 3 / add S6', 'notNextServer', 2, 'S4'],
  ['servers 3 / add S4 / change S4 S5 S7', 'notNextServer', 3, 'S6'],
  ['servers 3 / button "Add": add S6', 'notNextServer', 2, 'S4'],
])('%s is refused as %s', async ([text, reason, line, advice]) => {
  for (const message of await messagesOf(text, reason, line)) expect(message).toContain(advice);
});

test.for([
  '> S1 wins. / > S2 follows',
  '> S1 says "yes." / > x is set',
  '> (Who *wins?*) / > S1 does',
  '> S1 waits… / > and wins',
  '> S1 wins! 🎉 / > S2 follows',
  '> S1 wins / elect S1 / > and leads',
  '> S1 wins / highlight S2 / > S2 follows',
  '> S1 说：“同意。” / > 随后提交',
])('%s has two captions', (text) => {
  expect(parse(lines(text)).statements.filter(({ type }) => type === 'caption')).toHaveLength(2);
});

test('quotes keep a literal meaning', () => {
  expect(parse('logs "112" | "112"').statements).toMatchObject([{ logs: [{ terms: [112] }, { terms: [112] }] }]);
  expect(parse('servers "S1-S3"\nchange "then" "heal"').settings.names).toEqual(['S1-S3', 'then', 'heal']);
  expect(parse('append "move x" to 2').statements).toMatchObject([{ key: 'move x', server: 2 }]);
  expect(parse('note S2: S1 is my leader').statements).toMatchObject([{ text: 'S2', note: 'S1 is my leader' }]);
});
