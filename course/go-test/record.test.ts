import { expect, test } from 'vitest';
import { chineseEvent } from '../../www/src/i18n/zh/events.js';
import { displayOf } from '../../www/src/scenario/presentation/display.js';
import { RecordedRun } from '../../www/src/scenario/recorded/recorded-run.js';
import { History } from '../../www/src/views/diagram/history.js';
import { STALE_APPEND, STARTED, traceOf } from '../../www/testing/go-traces.js';
import { recordLabRun } from './record.js';
import type { Line } from './trace.js';

const ABOUT = { test: 'TestAgree', seed: 7, kind: 'entry-removed', caption: 'S1 removed entry 14.' };
const heartbeat = (id: number, time: number, to = 1): Line => ({
  type: 'send',
  time,
  id,
  from: 0,
  to,
  kind: 'AppendEntries',
  term: 1,
});
const laterLine = (time: number): Line => ({ type: 'state', time, server: 0 });

/** The recorded run at its last step. */
function drawn(lines: Line[], kind = ABOUT.kind): RecordedRun {
  const run = RecordedRun.parse(recordLabRun(`${traceOf(lines)}{"type":"sen`, { ...ABOUT, kind }) ?? '');
  run.seek(run.frame().header.headStep);
  return run;
}
const eventsOf = (run: RecordedRun, kind: string) => run.events().filter((event) => event.kind === kind);

test('the run ends at the finding, and highlights its server and entry', () => {
  const run = drawn(STALE_APPEND.toSpliced(-1, 0, { type: 'crash', time: 30_000_000, server: 1 }));
  expect(displayOf(run).names).toEqual(['S0', 'S1', 'S2']);
  expect(run.frame().servers.map(({ lastIndex }) => lastIndex)).toEqual([200, 13, 0]);
  expect(run.moments).toMatchObject([
    { step: run.frame().header.headStep, timeMs: 20_020, highlight: [{ id: 2 }, { first: 14, last: 14 }] },
  ]);
  expect(run.inspect(2).status).toBe('up');
});

test('a truncation is caused by the request that was being handled', () => {
  const run = drawn(STALE_APPEND);
  expect(eventsOf(run, 'entriesTruncated')).toMatchObject([
    { data: { first: 14, last: 200 }, cause: eventsOf(run, 'delivered')[0]?.id },
  ]);
});

test('the finding has its own sentence and its causes, and a truncation is not said to be right', () => {
  const run = drawn(STALE_APPEND);
  const chain = run.explain(eventsOf(run, 'violated')[0]?.id ?? -1);
  expect(chain.map(({ kind }) => kind)).toEqual(['becomeLeader', 'sent', 'delivered', 'entriesTruncated', 'violated']);
  expect(chain.slice(-2).map(({ text }) => text)).toEqual(['S1 deletes entries 14 to 200', 'S1 removed entry 14.']);
  expect(chain.slice(-2).map(chineseEvent)).toEqual(['S1 删除条目 14 到 200', 'S1 removed entry 14.']);
});

test.each([
  [1, ['S1 becomes leader in term 1', 'Two leaders.']],
  [2, ['Two leaders.']],
])('a second leader of term %i is explained only by an election in that term', (term, texts) => {
  const finding: Line = {
    type: 'finding',
    time: 90_000,
    kind: 'two-leaders',
    server: 1,
    term,
    message: 'Two leaders.',
  };
  const run = drawn(
    [...STARTED, { type: 'state', time: 1, server: 1, term: 1, role: 'leader' }, finding],
    finding.kind,
  );
  expect(run.explain(eventsOf(run, 'violated')[0]?.id ?? -1).map(({ text }) => text)).toEqual(texts);
});

test("a reply has the lab's fields, and its unset term does not relabel the sender's lane", () => {
  const fields = { Term: '0', ConflictIndex: '7' };
  const run = drawn([
    ...STARTED,
    { type: 'state', time: 1, server: 1, term: 4 },
    heartbeat(1, 1_000),
    { type: 'deliver', time: 2_000, id: 1 },
    { type: 'reply', time: 2_000, id: 1, term: 0, ok: false, fields: Object.entries(fields) },
    laterLine(3_000),
  ]);
  expect(run.messages().map(({ rpc }) => rpc)).toEqual([fields]);
  const history = new History(3);
  for (const event of run.events()) history.add(event);
  expect(history.stretches.get(2)?.map(({ term }) => term)).toEqual([0, 4]);
});

test("the sequence diagram gets the last 30 messages of the finding's servers", () => {
  const calls = Array.from({ length: 80 }, (_, i): Line[] => [
    heartbeat(i + 1, 19_000_000 + i * 1_000, 1 + (i % 2)),
    { type: 'deliver', time: 19_000_500 + i * 1_000, id: i + 1 },
  ]);
  const run = drawn([...STALE_APPEND, ...calls.flat()]);
  const received = eventsOf(run, 'delivered').filter(({ server }) => server === 2);
  expect(received).toHaveLength(41);
  expect(displayOf(run).sequenceMessages).toEqual(received.slice(-30).map(({ message }) => message));
});

test('no cause is named while two requests are being handled', () => {
  const run = drawn(
    STALE_APPEND.toSpliced(-2, 0, heartbeat(9, 20_020_000), { type: 'deliver', time: 20_020_000, id: 9 }),
  );
  expect(eventsOf(run, 'entriesTruncated')).toMatchObject([{ cause: null }]);
});

test('older messages are left out, and older changes of state are kept', () => {
  const run = drawn([...STALE_APPEND, heartbeat(5, 3_000), { type: 'deliver', time: 4_000, id: 5 }]);
  expect(eventsOf(run, 'sent')).toMatchObject([{ timeMs: 20_000 }]);
  expect(eventsOf(run, 'becomeLeader')).toMatchObject([{ timeMs: 1 }]);
  expect(run.moments[0]?.text.en).toContain('Messages before 8.0 s are omitted');
});

test('a log whose reading proved wrong is not drawn', () => {
  const run = drawn([...STALE_APPEND, { type: 'reading', time: 21_000_000, log: false }]);
  expect(run.frame().servers.map(({ lastIndex }) => lastIndex)).toEqual([0, 0, 0]);
  expect(run.moments[0]?.text.en).toContain('not read');
});

test('lost requests end early, with their reason', () => {
  const run = drawn([
    ...STARTED,
    { type: 'link', time: 0, from: 0, to: 2, up: false },
    heartbeat(1, 1_000, 2),
    heartbeat(2, 2_000),
    { type: 'return', time: 5_000, id: 2, ok: false },
    { type: 'return', time: 7_000_000, id: 1, ok: false },
  ]);
  expect(eventsOf(run, 'lost')).toMatchObject([
    { timeMs: 5, data: { reason: 'chance' } },
    { timeMs: 11, data: { reason: 'cut' } },
  ]);
});

test.each([1_500, 3_000])('a reply does not reach a caller that restarted at %i µs', (time) => {
  const lines: Line[] = [
    ...STARTED,
    heartbeat(1, 1_000),
    { type: 'deliver', time: 2_000, id: 1 },
    { type: 'reply', time: 2_000, id: 1, term: 1, ok: true },
    { type: 'crash', time, server: 0 },
    { type: 'start', time, server: 0 },
    { type: 'return', time: 900_000, id: 1, ok: true },
  ];
  const run = drawn(lines.sort((a, b) => a.time - b.time));
  expect(eventsOf(run, 'lost')).toMatchObject([{ data: { kind: 'AppendEntriesReply', reason: 'crashed' } }]);
});

test('an installed snapshot has the term of its last entry', () => {
  const run = drawn([
    ...STALE_APPEND.slice(0, -1),
    { type: 'state', time: 21_000_000, server: 0, snapshotIndex: 9 },
    { type: 'state', time: 21_000_000, server: 2, snapshotIndex: 9 },
  ]);
  expect(run.frame().servers).toMatchObject([{ lastIndex: 200 }, {}, { lastIndex: 9, lastTerm: 1 }]);
});

test("the tester's final shutdown is left out", () => {
  const crashes = [0, 1, 2].map((server): Line => ({ type: 'crash', time: 900_000, server }));
  expect(eventsOf(drawn([...STARTED, laterLine(800_000), ...crashes]), 'crashed')).toEqual([]);
});

test('numbers out of range do not spoil the run', () => {
  const state: Line = { type: 'state', time: 1, server: 0, term: -1, votedFor: 99, commitIndex: -1 };
  expect(drawn([...STARTED, state, heartbeat(1, 2, -1)]).inspect(1)).toMatchObject({ currentTerm: 0, votedFor: null });
});

test('a trace without servers gives no run', () => {
  expect(recordLabRun('', ABOUT)).toBeUndefined();
});
