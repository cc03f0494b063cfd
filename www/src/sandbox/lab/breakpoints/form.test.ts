// The form says what a breakpoint stops at, and offers all that the engine knows.

import { expect, test } from 'vitest';
import { EVENT_GROUPS } from '../../../analysis/events/breakpoints.js';
import { EVENT_KINDS } from '../../../engine/views.js';
import { loadStrings, withPanelWords } from '../../../i18n/index.js';
import { whenOf } from './form.js';

const en = await withPanelWords(await loadStrings('en'));
const zh = await withPanelWords(await loadStrings('zh'));

const read = (fields: Record<string, string>) => whenOf((name) => fields[name] ?? '');

test('empty fields say nothing', () => {
  expect(read({})).toEqual({});
  expect(read({ termIs: 'atLeast', skip: '0', stateServer: '2' })).toEqual({});
});

test('all that is filled in must be true together', () => {
  expect(
    read({
      kind: 'sent',
      server: '2',
      term: '3',
      termIs: 'atLeast',
      index: '0',
      indexIs: 'equal',
      message: 'AppendEntries',
      invariant: 'I4',
      state: 'leads',
      stateServer: '5',
      skip: '7',
    }),
  ).toEqual({
    kind: 'sent',
    server: 2,
    term: { atLeast: 3 },
    index: 0,
    message: 'AppendEntries',
    invariant: 'I4',
    while: { type: 'role', server: 5, role: 'leader' },
    skip: 7,
  });
});

test.each([
  ['noLeader', { type: 'not', condition: { type: 'leader' } }],
  ['twoLeaders', { type: 'roles', role: 'leader', atLeast: 2 }],
  ['down', { type: 'status', server: 3, status: 'crashed' }],
  ['behind', { type: 'behind', server: 3 }],
  ['committed', { type: 'committed', index: 9 }],
])('the state %s', (state, condition) => {
  expect(read({ state, stateServer: '3', stateIndex: '9' }).while).toEqual(condition);
  for (const t of [en, zh]) expect(t.breakpoints.when({ while: condition as never })).not.toContain('{');
});

test('every kind of event is offered once, and has its words', () => {
  const offered: string[] = Object.values(EVENT_GROUPS).flat();
  expect(offered.toSorted()).toEqual(EVENT_KINDS.toSorted());
  for (const kind of EVENT_KINDS) {
    expect(en.breakpoints.kind(kind)).toMatch(/ /);
    expect(zh.breakpoints.kind(kind)).toMatch(/\p{Script=Han}/u);
  }
});
