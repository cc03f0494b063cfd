import { expect, test } from 'vitest';
import { joinSentences } from './counts.js';

test.each([
  ['It went to S2, the leader of term 3.', 'Three of five servers have a copy.'],
  ['It waits.', '3 of 5 servers have a copy.'],
])('after %j, a count reads %j', (first, second) => {
  expect(joinSentences([first, '3 of 5 servers have a copy.'], ' ')).toBe(`${first} ${second}`);
});
