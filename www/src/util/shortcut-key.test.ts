import { expect, test } from 'vitest';
import { shortcutKey } from './shortcut-key.js';

test.each([
  ['Russian', 'я', 'KeyZ', 'z', false],
  ['Russian', 'Я', 'KeyZ', 'Z', true],
  ['Russian', 'ю', 'Period', '.', false],
  ['Russian', 'х', 'BracketLeft', '[', false],
  ['Greek', ';', 'KeyQ', 'q', false],
  ['Hebrew', "'", 'KeyW', 'w', false],
  ['Arabic', 'لا', 'KeyB', 'b', false],
  ['Arabic', '؟', 'Slash', '?', true],
  ['Persian', '۳', 'Digit3', '3', false],
  ['Thai', 'ั', 'KeyY', 'y', false],
])('%s: %s at %s stands for %s', (_, key, code, expected, shiftKey) => {
  expect(shortcutKey({ key, code, shiftKey })).toBe(expected);
});

test.each([
  ['German', 'z', 'KeyY'],
  ['German', 'ü', 'BracketLeft'],
  ['AZERTY', 'w', 'KeyZ'],
  ['AZERTY', ',', 'KeyM'],
  ['Dvorak', ',', 'KeyW'],
  ['Dvorak', ';', 'KeyZ'],
  ['Russian', '?', 'Digit7'],
  ['an input method', 'Process', 'KeyW'],
  ['a touch keyboard', 'я', ''],
])('%s: %s at "%s" stays', (_, key, code) => {
  expect(shortcutKey({ key, code, shiftKey: false })).toBe(key);
});
