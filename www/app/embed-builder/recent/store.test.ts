import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { OpenItem } from './open-item.js';
import { MAX_AGE_MS, MAX_ITEMS, MAX_LENGTH, RecentStore } from './store.js';
import { STRINGS } from './strings.js';
import { summaryOf } from './summary.js';

const PREFIX = 'raft-playground-embed-recent ';
const records = new Map<string, string>();
const storage = {
  get length() {
    return records.size;
  },
  key: (at: number) => [...records.keys()][at] ?? null,
  getItem: (key: string) => records.get(key) ?? null,
  setItem: (key: string, value: string) => void records.set(key, value),
  removeItem: (key: string) => void records.delete(key),
} as Storage;

const list = (): RecentStore => new RecentStore(() => storage);
const texts = (): string[] => list().items.map(({ content }) => content);

/** The text of a page that has just loaded. */
function page(text: string | null = null): OpenItem {
  const item = new OpenItem(list(), 'text');
  item.open(text);
  return item;
}

function type(item: OpenItem, text: string): OpenItem {
  vi.advanceTimersByTime(1);
  item.keep(text);
  return item;
}

beforeEach(() => {
  records.clear();
  vi.useFakeTimers();
});
afterEach(() => vi.useRealTimers());

test('edits replace one item, also after its page has closed', () => {
  type(type(page(), 'a'), 'ab').release();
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

test('of two pages with the same item, the second edits a copy', () => {
  type(page(), 'a').release();
  const [first, second] = [page('a'), page('a')];
  type(second, 'a2');
  expect(texts()).toEqual(['a2', 'a']);
  type(first, 'a1');
  expect(texts()).toEqual(['a1', 'a2']);
});

test('the oldest items go when there are too many, or when they expire', () => {
  for (let i = 0; i <= MAX_ITEMS; i++) type(page(), `${i}`);
  expect([records.size, texts().at(-1)]).toEqual([MAX_ITEMS, '1']);
  vi.advanceTimersByTime(MAX_AGE_MS);
  expect([texts(), records.size]).toEqual([[`${MAX_ITEMS}`], 1]);
});

test('an edit that does not fit fails, and removes nothing', () => {
  type(page(), 'x'.repeat(MAX_LENGTH / 2));
  const item = type(type(page(), 'a'), 'y'.repeat(MAX_LENGTH / 2));
  expect([item.hasFailed, texts().length, texts()[0]]).toEqual([true, 2, 'a']);
  expect([type(item, 'b').hasFailed, texts().length]).toEqual([false, 2]);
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
])('the record %j is damaged, and takes the place of no other', (record) => {
  records.set(`${PREFIX}bad`, record);
  for (let i = 0; i < MAX_ITEMS; i++) type(page(), `${i}`);
  expect([list().damaged, texts().length]).toEqual([[`${PREFIX}bad`], MAX_ITEMS]);
});

test('clearing leaves other data alone, and can be undone', () => {
  records.set('raft-playground-tour', 'over');
  type(page(), 'a');
  const undo = list().clear();
  expect([...records.keys()]).toEqual(['raft-playground-tour']);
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
