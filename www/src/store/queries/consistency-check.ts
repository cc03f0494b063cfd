import type { Packed } from '../../engine/formats/transcript.js';
import type { CheckProgress, HistoryReport, Hooks, Workshop } from '../../workshop.js';
import { loadModule } from '../failure.js';

/**
 * Runs a consistency check on a separate instance of the worker. A search cannot be interrupted, so it would block other tasks, and
 * cancelling it means terminating the worker.
 */
export async function runCheck(check: (workshop: Workshop) => Promise<HistoryReport>): Promise<HistoryReport> {
  const { Workshop } = await loadModule(import('../../workshop.js'));
  const workshop = new Workshop();
  try {
    return await check(workshop);
  } finally {
    workshop.dispose();
  }
}

/** Checks the client history of a recording. */
export function checkRecording(recording: Packed, hooks: Hooks<CheckProgress>): Promise<HistoryReport> {
  return runCheck((workshop) => workshop.checkRun(recording, hooks));
}
