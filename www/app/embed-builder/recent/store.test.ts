import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { examplesIn } from '../text/examples.js';
import { type OpenItem, OpenText } from './open-item.js';
import { MAX_LENGTH, recentWork } from './store.js';
import { STRINGS } from './strings.js';
import { differenceOf, summaryOf } from './summary.js';

const PREFIX = 'raft-playground-embed-recent ';
const STORY = 'servers 3\nelect S2\n> My first story.';
const OTHER = 'servers 5\ncrash S1\n> Another one.';
const TEN_YEARS_MS = 3_650 * 24 * 3_600_000;
let records: Record<string, string>;
let events: EventTarget;
const methods = {
  setItem: (key: string, value: string) => Object.assign(records, { [key]: value }),
  removeItem: (key: string) => delete records[key],
};

const texts = (): string[] => recentWork.refresh().map(({ content }) => content);

/** The text of a page that has just loaded. */
function page(text: string | null = null): OpenItem {
  const item = new OpenText();
  item.open(text);
  return item;
}

function type(item: OpenItem, text: string): OpenItem {
  vi.advanceTimersByTime(1);
  item.keep(text);
  return item;
}

function holdBackspace(item: OpenItem, left = 0): OpenItem {
  while (item.content && item.content.length > left) type(item, item.content.slice(0, -1));
  return item;
}

beforeEach(() => {
  records = Object.create(methods);
  events = new EventTarget();
  vi.stubGlobal('localStorage', records);
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events));
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('edits replace one item, also after its page has closed', () => {
  type(type(page(), 'a'), 'ab');
  type(page('ab'), 'abc');
  expect(texts()).toEqual(['abc']);
});

test('an older version is stored only once it is edited, and beside the newer one', () => {
  const item = type(type(page(), 'a'), 'ab');
  item.open('a');
  expect(texts()).toEqual(['ab']);
  type(item, 'ac');
  expect(texts()).toEqual(['ac', 'ab']);
});

test('of two pages with the same item, the later one to edit gets a copy', () => {
  const [first, second] = [type(page(), 'a'), page('a')];
  type(second, 'a2');
  type(first, 'a1');
  type(second, 'a22');
  expect(texts()).toEqual(['a22', 'a1']);
});

test('a text that equals another item for a moment leaves that item alone', () => {
  type(page(), 'ab');
  const item = type(type(page(), 'a'), 'ab');
  expect(texts()).toEqual(['ab']);
  type(item, 'abc');
  expect(texts()).toEqual(['abc', 'ab']);
});

test('pasting over a text keeps it, and Undo continues it', () => {
  const item = type(type(page(), STORY), OTHER);
  expect(texts()).toEqual([OTHER, STORY]);
  type(type(item, STORY), `${STORY}!`);
  expect(texts()).toEqual([`${STORY}!`, OTHER]);
});

test.for([
  { left: 30, listed: [STORY.slice(0, 30)] },
  { left: 3, listed: ['ser', STORY] },
  { left: 0, listed: [STORY] },
])('holding Backspace until $left characters are left', ({ left, listed }) => {
  type(page(), STORY);
  holdBackspace(page(STORY), left);
  expect(texts()).toEqual(listed);
});

test('deleting a whole text at once keeps its last version', () => {
  type(holdBackspace(type(page(), STORY), 30), '');
  expect(texts()).toEqual([STORY.slice(0, 30)]);
});

test('deleting an example stores nothing', () => {
  holdBackspace(page(examplesIn('en')[0]?.text));
  expect(texts()).toEqual([]);
});

test('leaving stores an edit that has failed, and only once', () => {
  type(page(), 'x'.repeat(MAX_LENGTH - 100));
  type(page(), STORY);
  for (const listed of [[STORY], []]) {
    recentWork.clear();
    events.dispatchEvent(new Event('pagehide'));
    expect(texts()).toEqual(listed);
  }
});

test('items stay, however many and however old they are', () => {
  const typed = Array.from({ length: 50 }, (_, i) => `${i}`);
  for (const text of typed) type(page(), text);
  vi.advanceTimersByTime(TEN_YEARS_MS);
  expect(texts()).toEqual(typed.toReversed());
});

test('an edit parses only its own record, however long the list is', () => {
  for (let at = 0; at < 1_000; at++)
    localStorage.setItem(PREFIX + at, JSON.stringify({ version: 1, kind: 'text', content: `${at}`, at }));
  const item = page();
  recentWork.refresh();
  const parse = vi.spyOn(JSON, 'parse');
  type(item, STORY);
  expect(parse).toHaveBeenCalledTimes(1);
  parse.mockRestore();
});

test('one item can be deleted alone, and put back', () => {
  for (const text of ['a', 'b', 'c']) type(page(), text);
  const restore = recentWork.delete(String(recentWork.items[1]?.key));
  expect(texts()).toEqual(['c', 'a']);
  restore();
  expect(texts()).toEqual(['c', 'b', 'a']);
});

test('an edit that does not fit fails, and removes nothing', () => {
  type(page(), 'x'.repeat(MAX_LENGTH / 2));
  const item = type(type(page(), 'a'), 'y'.repeat(MAX_LENGTH / 2));
  expect([item.writer.hasFailed, texts().length, texts()[0]]).toEqual([true, 2, 'a']);
  expect([type(item, 'b').writer.hasFailed, texts().length]).toEqual([false, 3]);
});

test.for([
  '',
  '{"version":1',
  'null',
  '{"version":2,"kind":"text","content":"a","at":1}',
  '{"version":1,"kind":"text","content":7,"at":1}',
  '{"version":1,"kind":"text","content":"a","at":"now"}',
  '{"version":1,"kind":"text","content":"a","at":1,"options":null}',
  '{"version":1,"kind":"text","content":"a","at":1,"options":{"show":1}}',
  '{"version":1,"kind":"post","content":"a","at":1}',
])('the record %j is damaged, and affects no other', (record) => {
  localStorage.setItem(`${PREFIX}bad`, record);
  type(page(), 'a');
  expect([recentWork.damaged, texts()]).toEqual([[`${PREFIX}bad`], ['a']]);
});

test('clearing leaves other data alone, and can be undone', () => {
  localStorage.setItem('raft-playground-tour', 'over');
  type(page(), 'a');
  const undo = recentWork.clear();
  expect(Object.keys(records)).toEqual(['raft-playground-tour']);
  undo();
  expect(texts()).toEqual(['a']);
});

test.for([
  ['text', 'servers 3\n> Calm.\ntitle A vote', 'A vote'],
  ['text', 'servers 3\n> Calm.', 'Calm.'],
  ['text', '> S1 wins the election.\n> Calm.', 'Calm.'],
  ['text', 'servers 3\nelect S1', 'servers 3 elect S1'],
  ['post', '#v1:A&title=A+vote&caption=5ms+Calm.', 'A vote'],
  ['post', '#v1:A&caption=1ms+&caption=5ms+Calm.', 'Calm.'],
  ['post', '#v1:A', 'Untitled'],
] as const)('the %s %j is listed as %j', ([kind, content, title]) => {
  expect(summaryOf({ kind, content }, STRINGS.en).title).toBe(title);
});

const LONG = 'The leader sends the entry to each follower and then waits for';

test.for([
  [
    'post',
    ['#v1:A&caption=1ms+Calm.&caption=5ms+Boom.', '#v1:B&caption=1ms+Calm.&caption=5ms+Bang.'],
    ['Boom.', 'Bang.'],
  ],
  ['post', ['#v1:A&caption=1ms+Calm.&run=one', '#v1:A&theme=dark&caption=1ms+Calm.&run=two'], ['', 'theme dark']],
  [
    'post',
    ['#v1:A&caption=1ms+A.', '#v1:A&caption=1ms+A.&caption=2ms+B.', '#v1:A&caption=2ms+B.&caption=3ms+C.'],
    ['A.', 'A.', 'C.'],
  ],
  ['text', [`elect S1\n> ${LONG} one.`, `elect S1\n> ${LONG} two.`], ['…then waits for one.', '…then waits for two.']],
  ['text', ['elect S1'], ['']],
] as const)('the versions of a %s, %j, differ in %j', ([kind, contents, expected]) => {
  const versions = contents.map((content) => ({ kind, content }));
  const others = (version: unknown) => versions.filter((one) => one !== version);
  expect(versions.map((one) => differenceOf(one, others(one)))).toEqual(expected);
});
