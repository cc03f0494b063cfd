import { expect, test } from 'vitest';
import { firstSentence } from './text.js';

test.each([
  ['S2 refused (§5.4.1). `x=1` stays.', 'S2 refused (§5.4.1).', '`x=1` stays.'],
  ['It took 1.5 s, e.g. for `a. B` alone. Then it won.', 'It took 1.5 s, e.g. for `a. B` alone.', 'Then it won.'],
  ['S2 拒绝了（§5.4.1）。条目还在。', 'S2 拒绝了（§5.4.1）。', '条目还在。'],
  ['One sentence.', 'One sentence.', ''],
  ['An open ` mark. More', 'An open ` mark. More', ''],
])('the first sentence of "%s"', (text, first, rest) => {
  expect(firstSentence(text)).toEqual([first, rest]);
});
