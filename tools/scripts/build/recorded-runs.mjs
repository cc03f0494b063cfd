// Records the built-in scenarios for the attribute `recorded`, as modules in www/src/generated/recorded/.
//
// They are modules so that every bundler finds them, and have their steps in columns so that they download fast. The module of
// a scenario has its main run, and imports its variants and its runs without the rule.

import { deepStrictEqual } from 'node:assert';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { at, generated } from './paths.mjs';
import { fingerprint, isCurrent, remember } from './stamp.mjs';
import { step } from './step.mjs';

const FOLDER = join(generated, 'recorded');
/** A longer run is left to the engine: reading it would block the page. */
const MAX_STEPS = 1_000;
/** What decides a recording, besides its scenario and its lesson. */
const RECORDER = [
  'tools/scripts/build/recorded-runs.mjs',
  'www/src/generated/raft_wasm_bg.wasm',
  'www/src/record-figure.ts',
  ...['columns', 'figure-file', 'format', 'record', 'shape', 'writer'].map((name) => `www/src/recorded/${name}.ts`),
  ...['lesson-story', 'source', 'story'].map((name) => `www/src/state/${name}.ts`),
  ...['highlight', 'lesson'].map((name) => `www/src/model/${name}.ts`),
];

/** @typedef {typeof import('../../../www/src/record-figure.js')} Recorder */

/** @type {(id: string | null | undefined) => boolean} */
export const isRecordedModule = (id) => /\/generated\/recorded\//.test(id ?? '');

/**
 * A source map would be a second copy of the data.
 *
 * @type {import('vite').Plugin}
 */
export const recordedModules = {
  name: 'recorded-modules',
  transform: (code, id) => (isRecordedModule(id) ? { code, map: { mappings: '' } } : null),
};

export const recordBuiltIns = () =>
  step('recorded runs', async (note) => {
    const names = readdirSync(at('scenarios')).flatMap(
      (file) => /^(?!expected-hashes)(.*)\.json$/.exec(file)?.[1] ?? [],
    );
    mkdirSync(FOLDER, { recursive: true });
    for (const file of readdirSync(FOLDER))
      if (!names.includes(file.replace(/\.js$/, ''))) rmSync(join(FOLDER, file), { recursive: true });
    const common = fingerprint(RECORDER);
    /** @type {Recorder | undefined} */
    let recorder;
    let count = 0;
    for (const name of names) {
      const print = fingerprint([`scenarios/${name}.json`, `content/lessons/${name}.yaml`], [common]);
      if (isCurrent(`recorded-${name}`, print, [join(FOLDER, name)])) continue;
      recorder ??= await loadRecorder();
      await recordScenario(recorder, name);
      remember(`recorded-${name}`, print);
      count++;
    }
    note(count > 0 ? `${count} of ${names.length} scenarios` : 'ready');
  });

/**
 * Node cannot run the TypeScript sources, so they are bundled: beside the wasm modules, where the engine looks for them.
 *
 * @returns {Promise<Recorder>}
 */
export async function loadRecorder() {
  // In a fresh clone, the packages are installed after this file has been loaded.
  const [{ build }, { lessonFiles }] = await Promise.all([import('vite'), import('../site/lesson-files.mjs')]);
  await build({
    configFile: false,
    logLevel: 'error',
    plugins: [lessonFiles],
    ssr: { noExternal: true },
    build: {
      ssr: at('www/src/record-figure.ts'),
      outDir: generated,
      emptyOutDir: false,
      rolldownOptions: { output: { entryFileNames: 'recorder.mjs', codeSplitting: false } },
    },
  });
  const file = join(generated, 'recorder.mjs');
  const recorder = await import(pathToFileURL(file).href);
  rmSync(file);
  return recorder;
}

/** @type {Promise<{ module: typeof import('../../../www/src/recorded/columns.js') }> | undefined} */
let columnsImport;

async function loadColumns() {
  const { runnerImport } = await import('vite');
  columnsImport ??= runnerImport(at('www/src/recorded/columns.ts'));
  return (await columnsImport).module;
}

/**
 * @param {Recorder} recorder
 * @param {string} name
 */
async function recordScenario({ recordFigure }, name) {
  const columns = await loadColumns();
  /** @type {(text: string) => string} */
  const packed = (text) => {
    const run = JSON.parse(text);
    const steps = columns.toColumns(run.steps);
    deepStrictEqual(columns.fromColumns(steps), run.steps);
    return JSON.stringify({ ...run, steps });
  };
  for (const path of [name, `${name}.js`]) rmSync(join(FOLDER, path), { recursive: true, force: true });
  mkdirSync(join(FOLDER, name));
  const { variants = [] } = JSON.parse(readFileSync(at('scenarios', `${name}.json`), 'utf8'));
  /** @type {(variant?: string, rule?: string) => Promise<string | null>} */
  const record = (variant, rule) =>
    recordFigure({ scenario: name, variant, rule }, { allEvents: false, maxSteps: MAX_STEPS }).catch((error) => {
      if (error.code === 'tooLarge' || /raft-contrast/.test(error.message)) return null;
      throw error;
    });
  const entries = [];
  let main = 'null';
  for (const variant of [undefined, ...variants.map((/** @type {{ id: string }} */ { id }) => id)]) {
    const text = await record(variant);
    if (!text) continue;
    const { scenario, steps } = JSON.parse(text);
    const [own, other] = steps[0].state.rules[scenario.rule]?.on === false ? ['off', 'on'] : ['on', 'off'];
    /** @type {(rule: string, run: string) => string} */
    const lazy = (rule, run) => {
      const path = `${name}/${variant ?? ''}_${rule}.js`;
      writeFileSync(join(FOLDER, path), `export default ${packed(run)};\n`);
      return `() => import('./${path}')`;
    };
    if (!variant) main = packed(text);
    const value = variant ? lazy(own, text) : 'main';
    entries.push(`'${variant ?? ''}/': ${value}`, `'${variant ?? ''}/${own}': ${value}`);
    const otherText = scenario.rule && (await record(variant, other));
    if (otherText) entries.push(`'${variant ?? ''}/${other}': ${lazy(other, otherText)}`);
  }
  if (entries.length > 0)
    writeFileSync(join(FOLDER, `${name}.js`), `const main = ${main};\nexport default { ${entries.join(', ')} };\n`);
}
