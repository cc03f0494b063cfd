import type { Run, RunState } from '../../engine/run.js';
import { isSpareIn } from '../cluster/spares.js';
import type { EventView } from '../index.js';
import { isMoveAction } from '../move-notes.js';

/** The state after a recorded step. Like that of `Run.at`, it is valid only until the next call. */
export const stateAt = (run: Run, step: number): RunState => (step === run.frame().header.step ? run : run.at(step));

/** The events of a recorded step, in order. Step 0 has none. */
export function eventsOfStep(run: Run, step: number): EventView[] {
  if (step === 0) return [];
  const since = stateAt(run, step - 1).frame().header.events;
  const after = stateAt(run, step);
  const limit = after.frame().header.events - since;
  return limit > 0 ? after.events({ since, limit }) : [];
}

/** Whether an event only accompanies others, or is a scenario's check that has passed. */
export const isBookkeeping = ({ kind, data }: EventView): boolean =>
  kind === 'electionTimeoutDrawn' || kind === 'writeStarted' || (kind === 'expected' && data.held);

export const isMoveNote = ({ kind, data }: EventView): boolean => kind === 'acted' && isMoveAction(data);

/** False for an empty step, for a move's note, and for one that only fires the timer of a spare, which is not drawn. */
export function isVisibleStep(run: Run, step: number): boolean {
  const events = eventsOfStep(run, step).filter((event) => !isBookkeeping(event) && !isMoveNote(event));
  const frame = stateAt(run, step).frame();
  return events.some(({ kind, server }) => kind !== 'electionTimeout' || !isSpareIn(frame, server ?? 0));
}
