import { expect, test } from 'vitest';
import { TEST_MS } from '../../../www/testing/time-limits.js';
import { tryEngine } from './engine-trial.mjs';
import { run } from './run.mjs';

const glueThatRuns = (code: string, method = 'runScript') =>
  `data:text/javascript,export const createGlue = () => ({
    RecordingReplayer: { create: () => ({ append() {}, finish: () => ({ ${method}() { ${code} } }) }) },
  });`;

test('the built engine passes its trial', { tags: 'full' }, async () => {
  await expect(tryEngine({ limitMs: TEST_MS })).resolves.toBeUndefined();
});

test('an engine without a method that the trial calls fails it', async () => {
  await expect(tryEngine({ glue: glueThatRuns('', 'play') })).rejects.toThrow(
    /scenarios\/.*runScript is not a function/,
  );
});

test('an engine with an endless loop fails its trial', async () => {
  await expect(tryEngine({ glue: glueThatRuns('for (;;);'), limitMs: 1 })).rejects.toThrow('a step does not end');
});

test('an engine that panics passes its trial, because the page reports that', async () => {
  await expect(tryEngine({ glue: glueThatRuns('throw new WebAssembly.RuntimeError()') })).resolves.toBeUndefined();
});

test('Node loads the plugin of the development server without a bundler', async () => {
  await expect(run(process.execPath, ['tools/scripts/build/dev-engine.mjs'])).resolves.toBe('');
});
