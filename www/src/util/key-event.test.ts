import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { at } from '../../../tools/scripts/build/paths.mjs';
import { scanSources } from '../../testing/scan.js';
import { stepIntoKey, stepOutKey } from './debugger-keys.js';
import { hasModifier } from './key-event.js';

afterEach(() => void vi.unstubAllGlobals());

test.each([
  ['MacIntel', 'Alt', '[', false],
  ['MacIntel', 'Alt', '1', false],
  ['MacIntel', 'Alt', 'ArrowLeft', true],
  ['MacIntel', 'Alt', 'ђ', true],
  ['MacIntel', 'Control Alt AltGraph', '[', true],
  ['MacIntel', 'Meta Alt', '[', true],
  ['Win32', 'Control Alt AltGraph', '?', false],
  ['Win32', 'Control Alt', 'c', true],
  ['Win32', 'Control', '+', true],
  ['Linux x86_64', 'AltGraph', ']', false],
  ['Linux x86_64', 'Alt', '1', true],
])('on %s, %s with %s is a modifier: %s', (platform, held, key, expected) => {
  vi.stubGlobal('navigator', { platform });
  const getModifierState = (name: string) => held.split(' ').includes(name);
  const [altKey, ctrlKey, metaKey] = ['Alt', 'Control', 'Meta'].map(getModifierState);
  expect(hasModifier({ key, altKey, ctrlKey, metaKey, getModifierState } as KeyboardEvent)).toBe(expected);
});

test.each([
  ['MacIntel', 'Cmd+;', 'Cmd+Shift+;'],
  ['Win32', 'F11', 'Shift+F11'],
])('on %s, the debugger steps with %s and %s', (platform, ...keys) => {
  vi.stubGlobal('navigator', { platform });
  expect([stepIntoKey(), stepOutKey()]).toEqual(keys);
});

test('every file that listens to keys checks for a composition', () => {
  const files = scanSources(/(?<!\.test|\.spec)\.ts$/);
  const unchecked = files.filter((file) => {
    const text = readFileSync(at(file), 'utf8');
    return /(Listener\('|@)keydown/.test(text) && !text.includes('isComposing(event)');
  });
  // These pass their keys on to `Shell.press`, the cursor of the logs and `stopHandledKey`.
  expect(unchecked.map((file) => basename(file)).sort()).toEqual(['lifecycle.ts', 'logs.ts', 'mounted-app.ts']);
});
