// The table that ends a run of the tests: when each step began, and how long it took.

import { duration } from '../build/step.mjs';

const TIME_WIDTH = '120 min 59 s'.length;

/**
 * Steps may overlap, so their times can add up to more than the whole run.
 *
 * @param {import('../build/step.mjs').StepTime[]} steps
 * @param {number} totalMs
 * @returns {string}
 */
export function timeTable(steps, totalMs) {
  const rows = [
    ['step', 'began at', 'took'],
    ...steps
      .toSorted((a, b) => a.startMs - b.startMs)
      .map(({ name, startMs, durationMs, hasFailed }) => [
        hasFailed ? `${name} (failed)` : name,
        duration(startMs),
        duration(durationMs),
      ]),
    ['the whole run', '', duration(totalMs)],
  ];
  const nameWidth = Math.max(...rows.map(([name = '']) => name.length));
  return rows
    .map(([name = '', ...times]) =>
      [name.padEnd(nameWidth), ...times.map((time) => time.padStart(TIME_WIDTH))].join(' '),
    )
    .join('\n');
}
