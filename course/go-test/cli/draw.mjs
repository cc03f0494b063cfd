// Writes a seed's trace as a recorded run, and shows it in the browser.

import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { loadBaker } from '../../../bin/baker.mjs';
import { serve, sitePages } from '../../../bin/local-server.mjs';
import { placeOf } from './report.mjs';

export const MAX_TRACE_BYTES = 200_000_000;

/**
 * @param {object} options
 * @param {{ test: string, seed: number, message: string, traceFile: string }} options.run Its trace must have all events.
 * @param {import('./report.mjs').Finding | undefined} [options.finding] Where the recorded run ends.
 * @param {string} options.file
 * @returns {Promise<boolean>} Whether there was anything to draw.
 */
export async function draw({ run: { test, seed, message, traceFile }, finding, file }) {
  if (!existsSync(traceFile)) return false;
  const skip = () => {
    console.error(`${test}, seed ${seed}: the run is too large to draw.`);
    return false;
  };
  if (statSync(traceFile).size > MAX_TRACE_BYTES) return skip();
  const { recordLabRun } = await loadBaker();
  const more = finding?.details ? ' ... (The report has the rest.)' : '';
  const caption = (finding?.message || message || 'The test passed.') + more;
  const failedAt = finding?.kind === 'failed' ? finding.time : undefined;
  try {
    const report = finding?.rule ? { rule: finding.rule, lesson: finding.lesson, place: placeOf(finding) } : {};
    const text = recordLabRun(readFileSync(traceFile, 'utf8'), {
      test,
      seed,
      kind: finding?.kind,
      failedAt,
      caption,
      report,
    });
    if (text) writeFileSync(file, text);
    return text !== undefined;
  } catch (error) {
    if (Object(error).code === 'tooLarge') return skip();
    throw error;
  }
}

/**
 * Serves a recorded run, and the site with the lessons, until the process ends.
 *
 * @param {string} file
 * @param {{ port?: string | number | undefined }} options
 * @returns {Promise<string>} Where to see it.
 */
export async function open(file, { port }) {
  const address = await serve(port?.toString(), {
    ...sitePages(),
    '/': new URL('page.html', import.meta.url),
    '/page.mjs': new URL('page.mjs', import.meta.url),
    '/run.json': pathToFileURL(file),
  });
  return `The run is drawn at ${address} until you press Ctrl+C.\nThe lessons are at ${address}site/`;
}
