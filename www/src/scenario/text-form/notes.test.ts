// The lines `note` and `hide`. ` / ` separates lines.

import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { failureOf } from '../../engine/error.js';
import { zh } from '../../i18n/zh/index.js';
import { displayIn, displayOf, withDisplayLink } from '../presentation/display.js';
import { parseHide } from '../presentation/hide.js';
import { captionHighlights, parseHighlight } from '../presentation/highlight.js';
import { spokenNotes } from '../presentation/notes.js';
import { suggest } from './completion.js';
import { optionsIn } from './options.js';
import { parse } from './parser/parse.js';
import { tokensOf } from './parser/tokens.js';

const open = (text: string) => openCluster({ script: text.replaceAll(' / ', '\n') });

/** The notes of each caption, after a way through a link. */
async function notesOf(text: string): Promise<string[][]> {
  using cluster = await open(text);
  const display = displayIn(withDisplayLink('', displayOf(cluster)));
  return captionHighlights(display).map((highlight) => spokenNotes(highlight, (id) => `${id}`));
}

test.for<[string, string[][]]>([
  ['elect S2 / note leader leads / > One. / > Two.', [['2: leads'], []]],
  ['elect S1 / note S2#1: 100%20, a=b # <c> / > One.', [['2#1: 100%20, a=b # <c>']]],
  ['elect S1 / write x = 1 / highlight S3 / note S1＃1-2 已提交，可应用 / > One.', [['1#1–2: 已提交，可应用']]],
  ['elect S1 nowait / wait for RequestVote / note RequestVote:S1>S3 Vote? / > One.', [['RequestVote 1 → 3: Vote?']]],
  ['servers S0 S1 S2 / note S1 second / > One.', [['2: second']]],
  ['servers "New York" Oslo / note "New York" first / > One.', [['1: first']]],
  [`note S1 ${'字'.repeat(48)} / > One.`, [[`1: ${'字'.repeat(48)}`]]],
])('%s has its notes', async ([text, notes]) => {
  await expect(notesOf(text)).resolves.toEqual(notes);
});

test.for<[string, number, string]>([
  [`elect S1 / note S1 ${'a'.repeat(49)} / > One.`, 2, 'noteTooLong'],
  [`${'note S1 a / '.repeat(5)}> One.`, 5, 'tooManyNotes'],
  ['note S1 / > One.', 1, 'noteWithoutText'],
  [`note ${'"'.repeat(1_000)} / > One.`, 1, 'noteWithoutText'],
  ['elect S1 / note #1 whose? / > One.', 2, 'notForNote'],
  ['elect S1 / note S1 #1 the no-op / > One.', 2, 'spaceInNoteTarget'],
  ['note votes all / > One.', 1, 'noteNeedsKind'],
  ['note Zork there / > One.', 1, 'notForNote'],
  ['servers 3 / note S9 there / > One.', 2, 'notInCluster'],
  ['elect S1 / note S1#2 later / > One.', 2, 'nothingToNote'],
  ['elect S1 / note InstallSnapshot none / > One.', 2, 'nothingToNote'],
  ['servers 3 / elect S1 / note S4 later / > One. / add S4', 3, 'nothingToNote'],
  ['> One. / note S1 last', 2, 'noteWithoutCaption'],
  ['hide legend / hide timers colours', 2, 'cannotHide'],
  ['elect S1 / hide', 2, 'incompleteLine'],
])('%s is refused at line %i', async ([text, line, reason]) => {
  await expect(open(text)).rejects.toMatchObject({ code: 'invalidScenario', reason, details: { line } });
});

const HEARTBEAT = 'servers 3 / elect S1 / write x = 1 / wait for heartbeat';
const refusalOf = (text: string) => open(text).then(() => expect.unreachable(), failureOf);

test.for<[story: string, note: string, reason: string, cause: string, meant: string]>([
  [HEARTBEAT, 'note S2,S3 have a copy', 'noteWithTargets', 'has one target', 'note S2 have a copy'],
  [HEARTBEAT, 'note S2#2、S3#2 副本', 'noteWithTargets', 'has one target', 'note S2#2 副本'],
  [HEARTBEAT, 'note S2#1 #2 copies', 'noteWithTargets', 'has one target', 'note S2#1 copies'],
  [HEARTBEAT, 'note S2 #2 a copy', 'spaceInNoteTarget', 'no space', 'note S2#2 a copy'],
  [HEARTBEAT, 'Note over S2: has a copy', 'noteWithPlacement', 'without "over"', 'note S2 has a copy'],
  [HEARTBEAT, 'Note over S2,S3: copies', 'noteWithPlacement', 'without "over"', 'note S2 copies'],
  [HEARTBEAT, 'Note right of leader: leads', 'noteWithPlacement', 'without "right of"', 'note leader leads'],
  ['servers "New York" Oslo', 'note on "New York" first', 'noteWithPlacement', 'without "on"', 'note "New York" first'],
  [HEARTBEAT, 'note heartbeat Still here', 'noteNeedsKind', 'by its RPC', 'note AppendEntries Still here'],
  [HEARTBEAT, 'note heartbeat:S1>S3 Hello', 'noteNeedsKind', 'by its RPC', 'note AppendEntries:S1>S3 Hello'],
  ['elect S1 nowait / wait for vote', 'note vote Yes', 'noteNeedsKind', 'by its RPC', 'note RequestVoteReply Yes'],
])('%s / %s is refused with its cause, and with a line that works', async ([story, note, reason, cause, meant]) => {
  const failure = await refusalOf(`${story} / ${note} / > One.`);
  expect(failure).toMatchObject({ reason, message: expect.stringContaining(cause) });
  expect(failure.message.slice(-meant.length)).toBe(meant);
  expect(zh.error(failure)).toMatch(new RegExp(`(请写成|例如)：${meant}`));
  await expect(notesOf(`${story} / ${meant} / > One.`)).resolves.toEqual([[expect.any(String)]]);
});

test.for([
  ['note S2', /needs a space and a text/],
  ['note S2：有副本', /needs a space and a text/],
  ['note S1-S2 is cut', /cannot point at "S1-S2".*begins with >$/],
  ['note quorum here', /cannot point at "quorum".*begins with >$/],
  ['note on failure we retry', /cannot point at "on"/],
  ['note AppendEntrys Hello', /did you mean "AppendEntries"/],
] as const)('the error of %s suggests only what a note takes', async ([note, message]) => {
  const failure = await refusalOf(`${HEARTBEAT} / ${note} / > One.`);
  expect(failure.message).toMatch(message);
});

const warningsOf = (text: string) => parse(text.replaceAll(' / ', '\n')).warnings ?? [];

test.for<[servers: string, target: string, text: string]>([
  ['servers 3', 'S2', 'S3 have a copy'],
  ['servers 3', 'S2#2', 'S3#2 copies'],
  ['servers 3', 'S2', 'and S3 have a copy'],
  ['servers 3', 'S2', 'S3都有副本'],
  ['servers Oslo "New York"', 'Oslo', '"New York" have a copy'],
])('%s / note %s %s is refused unless it has a colon', async ([servers, target, text]) => {
  const [doubtful = '', explicit = ''] = ['', ':'].map(
    (colon) => `${servers} / write x = 1 / note ${target}${colon} ${text} / > One.`,
  );
  await expect(refusalOf(doubtful)).resolves.toMatchObject({ reason: 'secondTarget', details: { line: 3 } });
  await expect(notesOf(explicit)).resolves.toEqual([[expect.stringContaining(text)]]);
});

test.for(['note S2 votes for S3', 'note S1 leader', 'note S1 AppendEntries sent', "note S2 S1's follower"])(
  '%s gets no warning',
  (note) => expect(warningsOf(`${note} / > One.`)).toEqual([]),
);

test('hide suggests a word, and can name a server that a later line adds', async () => {
  await expect(open('hide timer')).rejects.toMatchObject({ details: { word: 'timer', suggestion: 'timers' } });
  using cluster = await open('servers A B / hide C / elect A / add C');
  expect(parseHide('C', displayOf(cluster).names)).toEqual([{ kind: 'hidden', what: 3 }]);
});

test('hide takes a name in quotes, as other lines do', async () => {
  expect(optionsIn('hide "New York" legend “San José”')).toEqual({ hide: 'New_York legend San_José' });
  using cluster = await open('servers Oslo "New York" / hide "New York" / elect Oslo');
  expect(parseHide('New_York', displayOf(cluster).names)).toEqual([{ kind: 'hidden', what: 2 }]);
});

test('hide lines add up, and an attribute without a known word hides nothing', () => {
  expect(optionsIn('hide legend, S3 # why\nhide: timers')).toEqual({ hide: 'legend S3 timers' });
  expect(optionsIn('{\n"hide": "legend"\n}')).toEqual({});
  expect(['', 'true', 'on-mobile'].flatMap((value) => parseHide(value))).toEqual([]);
});

test('only a caption has notes, and a damaged one is left out', () => {
  expect(() => parseHighlight('note:S1=a')).toThrow('note:S1=a');
  const highlights = [`S2 note:votes=a note:S1=${'a'.repeat(49)}`];
  expect(captionHighlights({ highlights })).toEqual([[{ kind: 'server', id: 2 }]]);
});

test('an editor takes the rest of a note for text, and completes both lines', () => {
  expect(tokensOf(' note S2#7 "a # b')).toEqual([
    { kind: 'command', word: 'note', from: 1 },
    { kind: 'word', word: 'S2#7', from: 6 },
    { kind: 'text', word: '"a # b', from: 11 },
  ]);
  const labels = (line: string) => suggest(line, 'servers Oslo Rome').options.map(({ label }) => label);
  expect(['note O', 'note Oslo R', 'hide legend ti'].map(labels)).toEqual([['Oslo'], [], ['timers']]);
});
