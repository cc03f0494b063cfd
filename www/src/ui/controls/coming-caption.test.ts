import { expect, test } from 'vitest';
import { lastingTargets, parseHighlight } from '../../model/figure/highlight.js';
import { isQuestion } from './coming-caption.js';

test.for([
  ['Who wins?', true],
  ['谁会当选？', true],
  ['S1 asks: "Am I the leader?" ', true],
  ['（还能提交吗？）', true],
  ['Who wins? S2.', false],
  ['What does it read? 100', false],
  ['', false],
] as const)('%j is a question: %s', ([text, expected]) => {
  expect(isQuestion(text)).toBe(expected);
});

test('under the coming caption, only shared targets and the chart stay highlighted', () => {
  const lasting = lastingTargets(parseHighlight('S1 S2 state vote:S3>S2 chart:latency'), parseHighlight('S2 S3 state'));
  expect(lasting).toEqual(parseHighlight('S2 state chart:latency'));
});
