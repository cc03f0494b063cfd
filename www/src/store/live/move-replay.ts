// Shows a staging move, which has already been computed, in about a second.

import type { RecordedMove } from '../../analysis/staging-move.js';
import type { Context } from '../playback-commands.js';

/** A longer time without a message is shortened to this. */
const MAX_GAP_MS = 10;
const SLOWDOWN = 25;
const MAX_DURATION_MS = 1_200;
const MAX_EVENTS = 2_000;

/** The run must be at the move's end. It returns there when the time is up, or `store.replay.finish()` is called. */
export function replayMove({ store, run }: Context, { begin, end }: RecordedMove): void {
  const { scheduler } = store.host;
  const { timeMs: beginMs, events: since } = run.at(begin).frame().header;
  const events = run.lastEvents({ since, kinds: ['sent', 'delivered', 'acted'], limit: MAX_EVENTS }).reverse();
  const gaps = events.map(({ timeMs }, i) => timeMs - (events[i - 1]?.timeMs ?? beginMs)).filter((ms) => ms > 0);
  const length = gaps.reduce((sum, ms) => sum + Math.min(ms, MAX_GAP_MS), 0);
  if (length === 0) return;
  const durationMs = Math.min(length * SLOWDOWN, MAX_DURATION_MS);
  const startedAt = scheduler.now();
  const position = (): string => `${run.frame().header.branch} ${run.frame().header.step}`;

  run.seek(begin);
  let shown = position();
  let request = scheduler.request(onFrame);
  store.setReplay({ finish });

  function onFrame(): void {
    const progress = (scheduler.now() - startedAt) / durationMs;
    store.attempt(() => {
      if (progress >= 1 || position() !== shown) return finish();
      run.seekTime(beginMs + elapsedAt(gaps, progress * length));
      shown = position();
      request = scheduler.request(onFrame);
      store.changed();
    });
  }

  function finish(): void {
    scheduler.cancel(request);
    store.setReplay(null);
    // If a script has moved the run meanwhile, it stays there.
    store.attempt(() => position() === shown && run.seek(end));
    store.changed();
  }
}

/** The simulated time up to a place on the axis of shortened gaps. */
function elapsedAt(gaps: readonly number[], place: number): number {
  let [left, elapsed] = [place, 0];
  for (const ms of gaps) {
    const shortened = Math.min(ms, MAX_GAP_MS);
    if (left < shortened) return elapsed + (ms * left) / shortened;
    left -= shortened;
    elapsed += ms;
  }
  return elapsed;
}
