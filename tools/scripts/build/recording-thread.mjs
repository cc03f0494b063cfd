// A thread of `recordBuiltIns`. It records each scenario whose name it is sent, and replies when the modules are written.
//
// They are modules so that every bundler finds them, and have their steps in columns so that they download fast. The module of
// a scenario has its main run, and imports its variants and its runs without the rule.

import { deepStrictEqual } from 'node:assert';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parentPort, workerData } from 'node:worker_threads';
import { gzipSync } from 'node:zlib';
import { importBundle } from './node-tool.mjs';
import { at } from './paths.mjs';

/** A longer run is left to the engine: reading it would block the page. */
const MAX_STEPS = 1_000;
/** A larger main run is imported too, since a figure of any other run would download it for nothing. */
const MAX_INLINE_BYTES = 7_000;

/** @type {string} */
const FOLDER = workerData.folder;
/** @type {import('./recorded-runs.mjs').Recorder} */
const { recordFigure } = await importBundle(workerData.recorder);
/** @type {typeof import('../../../www/src/scenario/recorded/columns.js')} */
const columns = await importBundle(workerData.columns);

parentPort?.on('message', async (/** @type {string} */ name) => {
  await recordScenario(name);
  parentPort?.postMessage(name);
});

/** @param {string} name */
async function recordScenario(name) {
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
    if (!variant) main = gzipSync(packed(text)).length > MAX_INLINE_BYTES ? lazy(own, text) : packed(text);
    const value = variant ? lazy(own, text) : 'main';
    entries.push(`'${variant ?? ''}/': ${value}`, `'${variant ?? ''}/${own}': ${value}`);
    const otherText = scenario.rule && (await record(variant, other));
    if (otherText) entries.push(`'${variant ?? ''}/${other}': ${lazy(other, otherText)}`);
  }
  if (entries.length > 0)
    writeFileSync(join(FOLDER, `${name}.js`), `const main = ${main};\nexport default { ${entries.join(', ')} };\n`);
}
