import { expect, test } from 'vitest';
import { CodeStore } from './code-store.js';

/** A localStorage whose values may have `quota` characters in all. */
function createStorage(quota = Number.POSITIVE_INFINITY) {
  const items = new Map<string, string>();
  const storage = {
    quota,
    get length() {
      return items.size;
    },
    key: (index: number) => [...items.keys()][index],
    getItem: (key: string) => items.get(key) ?? null,
    removeItem: (key: string) => items.delete(key),
    clear: () => items.clear(),
    setItem(key: string, value: string) {
      if ([...new Map(items).set(key, value).values()].join('').length > storage.quota) throw new Error('full');
      items.set(key, value);
    },
  };
  return { storage, openTab: () => new CodeStore(() => storage as unknown as Storage, 'starter') };
}

const versionsOf = (store: CodeStore) =>
  store
    .versions()
    .map(({ source }) => source)
    .sort();

test('replaced code is kept once, and edits make no versions', () => {
  const { openTab } = createStorage();
  const tab = openTab();
  for (const source of ['a', 'ab']) tab.edit(source);
  for (const source of ['x', 'ab', 'x']) tab.replace(source);
  expect(openTab().source).toBe('x');
  expect(versionsOf(openTab())).toEqual(['ab', 'x']);
});

test('a tab that missed a change keeps it as a version before it overwrites it', () => {
  const { openTab } = createStorage();
  const first = openTab();
  const second = openTab();
  first.edit('first');
  second.edit('second');
  expect(first.refresh()).toBe(true);
  expect([first.source, versionsOf(first)]).toEqual(['second', ['first']]);
});

test('stored code is not overwritten while its version does not fit', () => {
  const { storage, openTab } = createStorage(12);
  const tab = openTab();
  tab.edit('my work');
  tab.replace('x');
  tab.edit('xy');
  expect([tab.isSaved, tab.source, versionsOf(tab)]).toEqual([false, 'xy', ['my work']]);
  expect(openTab().source).toBe('my work');
  storage.quota = 100;
  tab.edit('xyz');
  expect([tab.isSaved, openTab().source, versionsOf(openTab())]).toEqual([true, 'xyz', ['my work']]);
});

test('unsaved work is not replaced by what another tab stores', () => {
  const { openTab } = createStorage(8);
  const first = openTab();
  const second = openTab();
  first.edit('too long to store');
  second.edit('short');
  expect(first.refresh()).toBe(false);
  expect([first.source, openTab().source]).toEqual(['too long to store', 'short']);
});

test('an open tab stores its code again after storage was cleared', () => {
  const { storage, openTab } = createStorage();
  const tab = openTab();
  tab.edit('my work');
  storage.clear();
  tab.refresh();
  expect(openTab().source).toBe('my work');
});
