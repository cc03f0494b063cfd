import type { RecordProgress } from '../../model/recorded/record.js';

/** Each step is read from each server. With this many readings, a recording takes some seconds. */
const LONG_RUN = 15_000;

/** Words the progress of a long run, at its start and after each tenth. A short run gives no line. */
export const progressLines =
  (print: (line: string) => void, verb = 'recording') =>
  ({ step, steps, servers }: RecordProgress): void => {
    if (steps * servers < LONG_RUN) return;
    const tenthsAt = (one: number) => Math.floor((10 * one) / steps);
    if (tenthsAt(step) > tenthsAt(step - 1))
      print(`${verb} ${steps.toLocaleString('en')} steps: ${10 * tenthsAt(step)}%`);
  };
