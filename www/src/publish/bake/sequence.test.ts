// What the view `sequence` shows in a picture and a poster.

import { textContent } from 'domutils';
import { expect, test } from 'vitest';
import { recordLabRun } from '../../../../course/go-test/record.js';
import { CLIENT_STORIES } from '../../../testing/client-stories.js';
import { traceOf as goTraceOf, STALE_APPEND } from '../../../testing/go-traces.js';
import { record } from '../../../testing/recordings.js';
import type { Story } from '../../scenario/presentation/story.js';
import { measure } from '../../ui/graphics/text.js';
import { lastStepOf, sequenceOf, traceOf } from '../../views/sequence/rows.js';
import { MAX_ROWS } from '../../views/sequence/sequence.js';
import { momentLayout, type PictureOptions, pictureOf, type RecordedFigure, stillAt } from '../picture/picture.js';
import { describeProblem, drawPictures } from '../picture/picture-renderer.js';
import { styleSheet } from '../poster/style-sheet.js';
import type { PosterMoment } from '../poster/view.js';
import { recordFigure } from '../record-figure.js';
import { generatedFiles, type PagePlan, planPage, writePage } from './index.js';
import { all, parseHtml } from './page/html.js';
import { runsIn } from './recording.js';

const SHOW = 'sequence caption';
const LED = 'servers 3; start 1; elect S1; > Led';
const ELECTION = `${LED}; crash S1; elect S2; > Elected`;
const WRITE = `${LED}; write x = 3 as Client; > Written`;

/** Semicolons separate the lines. */
const textOf = (lines: string) => `show ${SHOW}\n${lines.replaceAll('; ', '\n')}`;
const figureOf = (lines: string) => record(textOf(lines));

/** The phrases of the text alternative, after that of the columns. */
function rowsIn(figure: RecordedFigure, options: Partial<PictureOptions> = {}): string[] {
  const [title] = all(parseHtml(pictureOf(figure, { language: 'en', ...options })), 'title').map(textContent);
  return (title ?? '')
    .replace(/^.*?(Sequence diagram|时序图)/, '')
    .split(/\. |。 ?|\.$/)
    .slice(1, -1);
}
const rows = async (lines: string, options?: Partial<PictureOptions>) => rowsIn(await figureOf(lines), options);
const warningsOf = (figure: RecordedFigure) =>
  drawPictures(figure, {}).warnings.map((one) => describeProblem(one, 'command'));

test('an election has its arguments, its results and its notes, from the start on', async () => {
  expect((await rows(ELECTION)).slice(0, 10)).toEqual([
    'S1: Leader, term 1',
    'S2, S3: Follower, term 1',
    'Led',
    'S1: crashes',
    'S2: election timeout, Candidate, term 2',
    'S2 → S1 (lost), S2 → S3: RequestVote(term=2, candidateId=S2, lastLogIndex=1, lastLogTerm=1)',
    'S3: term 2',
    'S3 → S2: RequestVoteReply(term=2, voteGranted=true)',
    'S2: Leader, term 2',
    'S2 → S1 (lost), S2 → S3: AppendEntries(term=2, leaderId=S2, prevLogIndex=1, prevLogTerm=1, entries=[T2 no-op], leaderCommit=1)',
  ]);
});

test('a write has its client, and only the heartbeat that commits it', async () => {
  expect((await rows(WRITE)).slice(3)).toEqual([
    'Client → S1: put x = 3',
    'S1 → S2, S1 → S3: AppendEntries(term=1, leaderId=S1, prevLogIndex=1, prevLogTerm=1, entries=[T1 x=3], leaderCommit=1)',
    'S2 → S1, S3 → S1: AppendEntriesReply(term=1, success=true, matchIndex=2)',
    'S1: commitIndex = 2',
    'S1 → Client: OK',
    'S1 → S2, S1 → S3: AppendEntries(term=1, leaderId=S1, prevLogIndex=2, prevLogTerm=1, entries=[], leaderCommit=2)',
    'S2, S3: commitIndex = 2',
  ]);
});

test.each([
  ['idle heartbeats', 'wait 500ms', /^$/],
  ['a heartbeat that the text waits for', 'wait for heartbeat', /^S1 → S2 \(in flight\).*entries=\[\][^|]*$/],
  ['a dropped heartbeat', 'drop heartbeat to S2; wait 300ms', /^S1 → S2 \(lost\), S1 → S3: AppendEntries[^|]*$/],
  ['a read', 'read x', /get x, ReadIndex\|.*entries=\[\].*\|.*AppendEntriesReply.*\|S1 → Client A: x is not set$/],
  ['a refused write', 'write x = 1 to S2', /^Client A → S2: put x = 1\|S2 → Client A: failed: not the leader/],
  ['a partition', 'isolate S1; write x = 1', /^Partition: S1 \| S2 S3\|.*S1 → S2 \(lost\).*Client A: no reply/],
  ['a cut link', 'cut S1 -> S2; heal', /^Cut links: S1 → S2\|The network is healed$/],
  ['a restart', 'crash S2; restart S2', /^S2: crashes\|S2: restarts, Follower, term 1/],
  ['a new server', 'add S4', /S1 → S4: AppendEntries.*\{S1 S2 S3 S4\}/],
  [
    'a snapshot',
    'crash S3; write x = 1; snapshot S1; restart S3',
    /InstallSnapshot\(.*lastIncludedIndex=2.*S3: snapshot up to index 2/,
  ],
  [
    'a held message twice',
    'write x = 1 nowait; hold AppendEntries to S3; wait 200ms; deliver AppendEntries to S3',
    /S1 → S3 \(delayed\).*S1 → Client A: OK.*S1 → S3 \(sent earlier\): [^|]*x=1/,
  ],
])('it tells %s', async (_, lines, expected) => {
  expect((await rows(`${LED}; ${lines}; > End`)).slice(3).join('|')).toMatch(expected);
});

test('both candidates of a split vote time out before a request reaches them', async () => {
  expect((await rows('servers 4; split-vote S1 S3; > Split'))[0]).toBe('S1, S3: election timeout, Candidate, term 1');
});

test.each(['', 'start 0ms; '])('nothing of an invented history is shown (%s)', async (start) => {
  const shown = await rows(`${start}logs 1 1 3 | 1 1 2 | 1; > Given; elect S1; > Repaired`);
  expect(shown.join('|')).toMatch(/^[^|]*: Follower, term 3\|Given\|S1: election timeout, Candidate, term 4\|/);
  expect(shown.join('|')).not.toMatch(/\(term=[1-3],/);
});

test('it ends at the chosen caption, at `rest`, or else at the last caption', async () => {
  const text = 'servers 3; elect S1; > One; crash S2; > Two; restart S2; > Three; crash S3';
  expect((await rows(text, { caption: 2 })).at(-1)).toBe('S2: crashes');
  expect((await rows(`rest 2; ${text}`)).at(-1)).toBe('S2: crashes');
  expect((await rows(text)).join('|')).toMatch(/One.*Two.*S2: restarts(?!.*S3: crashes)/);
});

test('it is Chinese on request, and keeps the names of RPCs', async () => {
  expect((await rows(ELECTION, { language: 'zh' })).join('|')).toMatch(
    /S1：宕机\|S2：选举超时.*任期 2\|.*（?丢失.*RequestVote\(term=2/,
  );
});

test('names and values stay text', async () => {
  const svg = pictureOf(await figureOf(`${LED}; write x = "<b>S2</b>"; > <i>`), { language: 'en' });
  expect(all(parseHtml(svg), 'b, i')).toEqual([]);
  expect(all(parseHtml(svg), 'text').map(textContent)).toContain('put x = <b>S2</b>');
});

test.each([360, 680])('five servers and a client fit %i px, and no texts overlap', async (width) => {
  const figure = await figureOf('elect S1; > One; partition S1 S2; write x = 1; elect S3; write y = 2; heal; > Two');
  for (const language of ['en', 'zh'] as const) {
    const picture = momentLayout(figure, undefined, language)(width);
    const boxes = picture.marks.flatMap((mark) => {
      if (mark.kind !== 'text') return [];
      const across = measure(mark.text, mark.size, mark.weight === '600');
      const left = mark.x + mark.matrix[4] - across * { start: 0, middle: 0.5, end: 1 }[mark.anchor];
      return { text: mark.text, size: mark.size, left, right: left + across, y: mark.y + mark.matrix[5] };
    });
    expect(picture.width).toBe(width);
    expect(boxes.filter(({ size, left, right }) => size < 11 || left < 0 || right > width)).toEqual([]);
    const overlapping = boxes.filter((a) =>
      boxes.some((b) => a !== b && Math.abs(a.y - b.y) < 12 && a.left < b.right && b.left < a.right),
    );
    expect(overlapping).toEqual([]);
  }
});

test('a long diagram keeps its last rows, counts the others, and warns', async () => {
  const figure = await figureOf(`${LED}; ${Array.from({ length: 12 }, (_, i) => `write x = ${i}`).join('; ')}; > End`);
  const shown = rowsIn(figure);
  const [, total] = /has (\d+) rows.*"start 2"/.exec(warningsOf(figure).join()) ?? [];
  expect(shown).toHaveLength(MAX_ROWS + 1);
  expect(shown[0]).toBe(`… ${Number(total) - MAX_ROWS} earlier rows are left out`);
  expect(shown).toContain('Client A → S1: put x = 11');
  expect(warningsOf(await figureOf(WRITE))).toEqual([]);
});

test('a recording for other views has no arguments of AppendEntries, and none is invented', async () => {
  const source = textOf(WRITE);
  const recording = await recordFigure({ source, show: 'ring' }, { allEvents: false });
  expect(recording).not.toContain('prevLogTerm');
  expect(rowsIn({ attributes: { show: SHOW, start: '1' }, recording }).slice(3, 8)).toEqual([
    'Client → S1: put x = 3',
    'S1 → S2, S1 → S3: AppendEntries(term=1, prevLogIndex=1, len(entries)=1)',
    'S2 → S1, S3 → S1: AppendEntriesReply(term=1, success=true)',
    'S1: commitIndex = 2',
    'S1 → Client: OK',
  ]);
});

test("another implementation's fields are shown as they are", () => {
  const about = { test: 'TestAgree', seed: 7, kind: 'entry-removed', caption: 'Removed' };
  const recording = recordLabRun(goTraceOf(STALE_APPEND), about)?.replace('"rpc":{', '"rpc":{"XTerm":-1,"leaderId":0,');
  expect(rowsIn({ attributes: { show: SHOW }, recording: recording ?? '' }).slice(-2)).toEqual([
    'S0 → S1: AppendEntries(XTerm=-1, leaderId=0, Term=1, PrevIdx=13)',
    'S1: deletes entries 14–200',
  ]);
});

test('a poster has a layout for each kind of column, and only its site gets their styles', async () => {
  const bake = async (text: string) => {
    const page = `<!doctype html><meta charset="utf-8"><pre><code class="language-raft">${text}</code></pre>`;
    const plan = (await planPage('a.html', Buffer.from(page), { folder: 'raft', read: () => undefined })) as PagePlan;
    const generated = generatedFiles([plan]);
    const html = Buffer.from(writePage(plan, { hasEngine: false, generated })).toString();
    return { html, styles: styleSheet([{ attributes: {}, html }]) };
  };
  const { html, styles } = await bake(textOf(ELECTION));
  for (const kind of ['narrow', 'wide'])
    expect(all(parseHtml(html), `.raft-${kind} text`).map(textContent)).toContain('RequestVoteReply');
  expect(styles).toContain('.raft-sequence');
  const other = await bake('elect S1\n> Led');
  expect(other.styles).not.toContain('.raft-sequence');
});

test('a learner is called a learner until it is promoted', async () => {
  const lines = 'servers 3; start 1; elect S1; add S4 as learner; > Added; promote S4; wait 200ms; > Promoted';
  const roles = (await rows(lines)).filter((row) => /: (Learner|Follower)/.test(row));
  expect(roles).toEqual(['S2, S3: Follower, term 1', 'S4: Learner, term 1', expect.stringMatching(/^S4: Follower/)]);
  expect(await rows(lines, { language: 'zh' })).toContain('S4：Learner，任期 1');
});

const SLOW_SNAPSHOT = 'crash S3; write x = 1; snapshot S1; disk S3 1s; restart S3 nowait; wait 2s';

test('a snapshot on a slow disk has one arrow each way, however many heartbeats pass', async () => {
  const shown = (await rows(`${LED}; ${SLOW_SNAPSHOT}; > End`)).filter((row) => row.includes('InstallSnapshot'));
  expect(shown).toEqual([
    expect.stringMatching(/^S1 → S3: InstallSnapshot\(.*done=true\)$/),
    'S3 → S1: InstallSnapshotReply(term=1, matchIndex=2)',
  ]);
});

test('each chunk with data has its reply', async () => {
  const chunks = 'cluster {"options": {"maxSnapshotChunkBytes": 8}}';
  const shown = (await rows(`${chunks}; ${LED}; ${SLOW_SNAPSHOT}; > End`)).join('|');
  const valuesOf = (field: string) =>
    [...shown.matchAll(new RegExp(` ${field}=(\\d+)`, 'g'))].map(([, value]) => value);
  expect(valuesOf('offset').slice(0, 2)).toEqual(['0', '8']);
  expect(valuesOf('nextOffset')).toEqual(valuesOf('offset').slice(1));
});

test('`hide` leaves out a server, the clients and the fields', async () => {
  const lines = `hide S2 clients fields; ${LED}; crash S3; write x = 1; write x = 2; snapshot S1; restart S3; > End`;
  const figure = await figureOf(lines);
  const svg = pictureOf(figure, { language: 'en' });
  expect(
    all(parseHtml(svg), 'text')
      .map(textContent)
      .filter((text) => /S2|Client/.test(text)),
  ).toEqual(['Not shown: S2']);
  expect(rowsIn(figure)[0]).toBe('Not shown: S2');
  expect(rowsIn(figure).slice(4)).toEqual([
    'S3: crashes',
    'S1 → S3 (lost): AppendEntries(#2)',
    'S1: commitIndex = 2',
    'S1 → S3 (lost): AppendEntries(#3)',
    'S1: commitIndex = 3',
    'S1: snapshot up to index 3',
    'S3: restarts, Follower, term 1',
    'S1 → S3: AppendEntries(heartbeat)',
    'S3 → S1: AppendEntriesReply(success=false)',
    'S1 → S3: InstallSnapshot(≤3)',
    'S3: snapshot up to index 3, commitIndex = 3',
    'S3 → S1: InstallSnapshotReply(matchIndex=3)',
  ]);
});

test('commits with only hidden rows between them share a note', async () => {
  const lines = `hide S2 S3 clients; ${LED}; write x = 1; write x = 2; snapshot S1; write x = 3; > End`;
  expect((await rows(lines)).slice(3)).toEqual([
    'S1: commitIndex = 3',
    'S1: snapshot up to index 3',
    'S1: commitIndex = 4',
  ]);
});

test.each([
  ['a highlighted server', 'write x = 1; highlight S2', /S1 → S2/],
  ['the servers of a partition', 'write x = 1; isolate S3', /S1 → S2/],
  [
    'the only server that a highlighted message has',
    'crash S3; write x = 1 nowait; wait for AppendEntriesReply; highlight AppendEntriesReply',
    /S2 → S1/,
  ],
  [
    'the fields of a highlighted message',
    'write x = 1 nowait; wait for AppendEntries; highlight AppendEntries',
    /^(?!.*S2).*entries=\[T1 x=1\]/,
  ],
  [
    'a highlighted client',
    'write x = 1 as Ann; write x = 2 as Bob; highlight client:Ann',
    /^Ann → S1: put x = 1(?!.*Bob)/,
  ],
  [
    'a stale read',
    'write x = 1; isolate S1; elect S2; write x = 2; read x from S1 local as Bob',
    /^(?!.*put).*Bob → S1: get x.*S1 → Bob/,
  ],
])('`hide` keeps %s', async (_, lines, expected) => {
  const shown = await rows(`hide S2 clients fields; ${LED}; ${lines}; > End`);
  expect(shown.slice(shown.indexOf('Led') + 1).join('|')).toMatch(expected);
});

const routesOf = (shown: string[]) => shown.map((row) => row.replace(/\(term=.*?\)(?=,|$)/, ''));
const after = async (lines: string) => {
  const shown = await rows(`servers 3; ${lines.replace('|', '> Ready;')}; > End`);
  return routesOf(shown.slice(shown.indexOf('Ready') + 1));
};

test("a follower's read has one ReadIndex, and marks the heartbeats that confirm it", async () => {
  const shown = await after('elect S1; write x = 1; | read x from S3');
  expect(shown).toEqual([
    'Client A → S3: get x, ReadIndex',
    'S3 → S1: ReadIndex',
    'S1 → S2, S1 → S3: AppendEntries, asks a majority to confirm the read',
    'S2 → S1: AppendEntriesReply, confirms the read',
    'S1 → S3: ReadIndexReply',
    'S3 → Client A: x = 1',
  ]);
});

test('a repeated ReadIndex is routine at any phase of the heartbeats, unless it replaces a lost one', async () => {
  let mostSent = 0;
  for (const waitMs of [31, 41, 51, 61, 71]) {
    const lines = `elect S1; write x = 1; wait ${waitMs}ms; | read x from S3`;
    const { recording } = await figureOf(`servers 3; ${lines.replace('|', '')}; > End`);
    const [run] = runsIn(recording);
    const sent = run.at(run.frame().header.headStep).lastEvents({ kinds: ['sent'], limit: 100 });
    mostSent = Math.max(mostSent, sent.filter(({ data }) => 'kind' in data && data.kind === 'ReadIndex').length);
    expect(
      (await after(lines)).filter((row) => /ReadIndex(Reply)?(, \d times)?$/.test(row) && !/get/.test(row)),
    ).toEqual(['S3 → S1: ReadIndex', 'S1 → S3: ReadIndexReply']);
  }
  expect(mostSent).toBe(2);
  const lost = await after('elect S1; | read x from S3 nowait; drop ReadIndex; wait 300ms');
  expect(lost.filter((row) => /^S3.*: ReadIndex$/.test(row))).toEqual([
    'S3 → S1 (lost): ReadIndex',
    'S3 → S1: ReadIndex',
  ]);
});

test('a picture between two captions has the earlier one only once', async () => {
  const svg = pictureOf(await figureOf(`rest 400ms; ${WRITE}`), { language: 'en' });
  const texts = all(parseHtml(svg), 'text').map(textContent);
  expect(texts).toContain('put x = 3');
  expect(texts.filter((text) => text === 'Led')).toHaveLength(1);
});

test.each([
  ['ends at the last caption', '', false],
  ['goes on if the script acts after the last caption', '; crash S2', true],
  ['goes on if the script waits after the last caption', '; wait for apply on all', true],
  ['goes on after a short wait', '; wait 5ms', true],
])('the diagram %s', async (_, more, goesOn) => {
  const { attributes, recording } = await figureOf(`${LED}; write x = 1 nowait; wait for AppendEntries; > Sent${more}`);
  const { run, story, ...scene } = stillAt({ attributes, recording }, undefined, 'en').still.scenes[0] as PosterMoment;
  const trace = traceOf({ run, story }).readTo(lastStepOf(run, story as Story));
  const last = sequenceOf(trace, story?.stops ?? [], { ...scene, run, story }).rows.at(-1);
  expect(last?.kind !== 'caption').toBe(goesOn);
});

const about = async (story: string, words: RegExp) => routesOf(await rows(story)).filter((row) => words.test(row));

test('a retry has its own arrows, and each server tells what it did with the duplicate', async () => {
  expect(await about(CLIENT_STORIES.retry, /Client A|^S2.*duplicate/)).toEqual([
    'Client A → S2: put x = 1, retry',
    'S2: commitIndex = 5, skips entry 5 as a duplicate, x = 2',
    'S2 → Client A: OK',
    'Client A → S2: put y = 1',
    'Client A: no reply',
    'Client A → S3: put y = 1, retry',
    'S3 → Client A: OK',
  ]);
  expect(await about(CLIENT_STORIES.retry, /^S3.*executes/)).toEqual([
    'S3: commitIndex = 9, executes the duplicate in entry 9, y = 1',
  ]);
});

test('a retry that reaches no server has no arrow to that of the first attempt', async () => {
  const story = 'servers 3; elect S1; write x = 1 nowait; crash S1; crash S2; retry nowait; > End';
  expect((await about(story, /Client A/)).slice(-2)).toEqual(['Client A: put x = 1 (retry)', 'Client A: no reply']);
});

const SLOW_CLIENTS = 'cluster {"clients": {"latencyMs": [20, 20]}}';

test.each([
  ['that times out', 'elect S1; isolate S1; read x from S1', /^Client A: no reply$/],
  ['that times out, with latency', `${SLOW_CLIENTS}; elect S1; isolate S1; read x from S1`, /^Client A: no reply$/],
  [
    'that times out while another request is refused',
    'elect S1; isolate S1; read x from S1 nowait; write x = 1 to S2 as B; wait 2s',
    /^Client A: no reply$/,
  ],
  ['without a leader', 'read x from S1', /^S1 → Client A: failed/],
  ['without a leader, with latency', `${SLOW_CLIENTS}; read x from S1`, /^S1 → Client A: failed/],
  [
    'whose leader steps down',
    'elect S1; isolate S1; elect S2; read x from S1 nowait; heal; wait 500ms',
    /^S1 → Client A: failed/,
  ],
])('a read %s has a reply only if a server has sent one', async (_, lines, expected) => {
  expect((await about(`servers 3; ${lines}; > End`, /Client A/)).at(-1)).toMatch(expected);
});

test('a lease has its start and its end, and a read the mode that it got', async () => {
  expect(await about(CLIENT_STORIES.leaseEnd, /^S1.*(lease|the read)|get x/)).toEqual([
    'S1: lease begins',
    'Client A → S1: get x, lease',
    'S1: lease ends',
    'Client A → S1: get x, no lease',
    'S1 → S2 (lost), S1 → S3 (lost): AppendEntries, asks a majority to confirm the read',
  ]);
  expect(await about(CLIENT_STORIES.slowClock, /clock/)).toEqual(['S1: clock at 25%']);
});

test.for(['followerRead', 'sessionRead'] as const)('%s says which entry it waits for', async (name) => {
  expect(await about(CLIENT_STORIES[name], /waits/)).toEqual(['S3: the read waits until entry 3 is applied']);
});
