import { expect, test } from 'vitest';
import { fittedNames, nameWidth } from './names.js';

const inShape = (names: string[], room: number) => fittedNames(names, 10, room, nameWidth, (text) => text);
const numbered = (stem: string) => Array.from({ length: 25 }, (_, i) => `${stem}${i + 1}`);

test.each([
  [['Bob', 'Alexander', 'Carolina'], 22, ['Bob', 'Ale', 'Car']],
  [['us-east-1', 'us-west-1'], 24, ['ue1', 'uw1']],
  [['北京机房', '上海机房'], 22, ['北京', '上海']],
  [['frankfurt-replica-1', 'frankfurt-replica-2'], 60, ['fran…ca-1', 'fran…ca-2']],
])('%j in %d px are %j', (names, room, fitted) => {
  expect(inShape(names, room)).toEqual(fitted);
});

test('names fit and differ in any room', () => {
  for (const names of [numbered('server-'), numbered('节点'), ['Alexander', 'Alexandra', 'Alex', 'WWW']])
    for (let room = 14; room < 120; room += 5) {
      const texts = inShape(names, room);
      expect(new Set(texts).size, texts.join()).toBe(names.length);
      for (const text of texts) expect(nameWidth(text, 10), text).toBeLessThanOrEqual(room);
    }
});

test('outside a shape, a name is whole or has an ellipsis', () => {
  expect(fittedNames(['Leader', 'Learner', 'Bob'], 10, 34)).toEqual(['Lead…', 'Lear…', 'Bob']);
  for (const names of [
    ['us-east-1', 'us-west-1'],
    ['北京机房', '上海机房'],
    ['Alexander', 'Alexandra', 'Bob'],
  ])
    for (let room = 24; room < 80; room += 5) {
      const texts = fittedNames(names, 10, room);
      expect(new Set(texts).size).toBe(names.length);
      expect(texts.filter((text, i) => text !== names[i] && !text.includes('…'))).toEqual([]);
      expect(texts.filter((text) => nameWidth(text, 10) > room)).toEqual([]);
    }
});
