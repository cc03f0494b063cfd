// Gives a failure that no broken rule explains the observations of course/go-test/facts.ts.

import { readFileSync, statSync } from 'node:fs';
import { loadBaker } from '../../../bin/baker.mjs';
import { MAX_TRACE_BYTES } from './draw.mjs';
import { lastPrintTime } from './outcome.mjs';

/**
 * @param {import('./report.mjs').Finding} finding
 * @param {import('./seed.mjs').Run} run Its trace must have all events.
 * @param {string} layout
 */
export async function addFacts(finding, { traceFile, outputFile }, layout) {
  const size = statSync(traceFile, { throwIfNoEntry: false })?.size;
  if (finding.rule || finding.after || !size || size > MAX_TRACE_BYTES) return;
  const { factsOfLabRun } = await loadBaker();
  const failure = { message: finding.message, layout, printedAt: lastPrintTime(outputFile), failedAt: finding.time };
  const facts = factsOfLabRun(readFileSync(traceFile, 'utf8'), failure);
  if (facts.length > 0) finding.facts = facts;
}
