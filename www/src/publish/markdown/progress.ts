// The progress lines that are printed during a long recording, and while many pictures or a film are drawn.

import type { RecordProgress } from '../../scenario/recorded/record.js';

/** A run is long if its steps times its servers reach this number. Recording it then takes some seconds. */
const LONG_RUN = 15_000;
/** Drawing this many takes some seconds. */
const MANY_PICTURES = 30;
/** A film reports progress only after this time. Its number of frames says little of how long it takes to draw. */
const QUIET_MS = 2_000;

type Print = (line: string) => void;

/** Prints the progress of a long run, at its start and after each tenth. A short run gives no line. */
export const progressLines =
  (print: Print, verb = 'recording') =>
  ({ step, steps, servers }: RecordProgress): void => {
    if (steps * servers >= LONG_RUN) printTenth(print, `${verb} ${steps.toLocaleString('en')} steps`, step, steps);
  };

/** Prints the progress of many pictures, after each tenth. */
export const pictureProgressLines =
  (print: Print) =>
  (drawn: number, total: number): void => {
    if (total >= MANY_PICTURES) printTenth(print, `drawing ${total.toLocaleString('en')} pictures`, drawn, total);
  };

/** Prints the progress of a film after each tenth, once it has taken some time. */
export function filmProgressLines(print: Print): (share: number) => void {
  const startMs = performance.now();
  let printed = 0;
  return (share) => {
    const tenths = Math.floor(10 * share);
    if (tenths === printed || performance.now() - startMs < QUIET_MS) return;
    print(`drawing a film: ${10 * tenths}%`);
    printed = tenths;
  };
}

function printTenth(print: Print, task: string, done: number, total: number): void {
  const tenthsAt = (count: number) => Math.floor((10 * count) / total);
  if (tenthsAt(done) > tenthsAt(done - 1)) print(`${task}: ${10 * tenthsAt(done)}%`);
}
