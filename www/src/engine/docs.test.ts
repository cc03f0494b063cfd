// The examples in docs/engine.md run as written, with their own assertions.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as engine from '../engine.js';

const page = readFileSync(new URL('../../../docs/engine.md', import.meta.url), 'utf8');
const examples = [...page.matchAll(/```js\n([\s\S]*?)```/g)].map(([, code = '']) => code);
const AsyncFunction = (async () => {}).constructor as FunctionConstructor;

test('docs/engine.md has examples', () => expect(examples).not.toEqual([]));

test.each(examples)('example %# of docs/engine.md runs', async (code) => {
  expect(code).toContain('assert.');
  const body = code
    .replace("import assert from 'node:assert/strict';", '')
    .replace(/^import (\{.*\}) from 'raft-playground\/engine';$/m, 'const $1 = engine;');
  await AsyncFunction('engine', 'assert', body)(engine, assert);
});
