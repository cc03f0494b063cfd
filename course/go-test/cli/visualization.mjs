// Keeps the page on which the course's tester draws a failed test, such as a history that is not linearizable.

import { copyFileSync, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * The tester writes the page into the run's temporary folder. It may leave empty ones there too.
 *
 * @param {import('./report.mjs').Finding} finding
 * @param {{ outputFile: string }} run It must have run with `drawingEnv`.
 * @param {string} file
 */
export function keepVisualization(finding, { outputFile }, file) {
  if (finding.kind !== 'failed') return;
  const folder = dirname(outputFile);
  const page = readdirSync(folder).find((name) => name.endsWith('.html') && statSync(join(folder, name)).size > 0);
  if (!page) return;
  copyFileSync(join(folder, page), file);
  finding.visualization = file;
}
