import { expect, test } from 'vitest';
import { tryEngine } from './engine-trial.mjs';
import { run } from './run.mjs';

const glueThatRuns = (code: string) => `data:text/javascript,export function createGlue() { ${code} }`;

test('an engine with an endless loop fails its trial', async () => {
  await expect(tryEngine({ glue: glueThatRuns('for (;;);'), limitMs: 1 })).rejects.toThrow('a step does not end');
});

test('an engine that panics passes its trial, because the page reports that', async () => {
  await expect(tryEngine({ glue: glueThatRuns('throw new Error()') })).resolves.toBeUndefined();
});

test('Node loads the plugin of the development server without a bundler', async () => {
  await expect(run(process.execPath, ['tools/scripts/build/dev-engine.mjs'])).resolves.toBe('');
});
