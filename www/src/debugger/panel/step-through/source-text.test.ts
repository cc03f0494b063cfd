import { expect, test } from 'vitest';
import { namesOn } from './source-text.js';

const values = { self: { term: 4, log: { len: 2 } }, index: 2, last: 7, unset: null, 'peer.id': 3 };

test.each([
  ['if self.log.has(index) && index != self.term {', 'index self.term self.log'],
  ['self.commit_to(index.0, unset); // last', 'index'],
  ['let last = Range { last: 0..index }.last();', 'index'],
  ['    .last', ''],
  ['all.find(|index| index == last || peer.id > 0).expect("self.term")', 'last peer.id'],
])('%s uses "%s"', (code, expected) => {
  expect(
    namesOn(code, values)
      .map(({ path }) => path)
      .join(' '),
  ).toBe(expected);
});
