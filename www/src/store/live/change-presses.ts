import type { Run } from '../../engine/run.js';
import { nextChange } from '../../moves/next-change/changes.js';
import { expectsChange, findQuietPeriod, lookAheadMs, type QuietPeriod } from '../../moves/next-change/look-ahead.js';
import type { Context } from '../playback-commands.js';
import { stepToChange } from './next-change.js';
import { stepForward } from './stepping.js';

/**
 * The buttons and keys for Next change and Previous change. A settled cluster gets no empty steps. Finding
 * that out is asynchronous, so further presses wait for their turn.
 */
export class ChangePresses {
  /** `null` unless a look-ahead is in progress. */
  #waiting: [Context, 1 | -1][] | null = null;
  /** The result of each run's last look-ahead. */
  readonly #known = new WeakMap<Run, { position: string; quiet: QuietPeriod | null }>();

  press(context: Context, direction: 1 | -1): void {
    context.player.pause();
    if (this.#waiting) this.#waiting.push([context, direction]);
    else if (direction < 0 || !isPredictable(context)) stepToChange(context, direction);
    else this.#next(context);
  }

  #next(context: Context): void {
    const { store, run } = context;
    store.say('');
    const isAtEnd = () => run.frame().header.step === run.frame().header.headStep;
    if (nextChange(run, () => !isAtEnd() && stepForward(context)) === 'changed' || !isAtEnd()) return;
    const known = this.#known.get(run);
    if (expectsChange(run)) finish(context, null);
    else if (known?.position === positionOf(run)) finish(context, known.quiet);
    else this.#lookAhead(context).catch((error) => store.fail(error));
  }

  async #lookAhead(context: Context): Promise<void> {
    const { run } = context;
    const position = positionOf(run);
    const waiting: [Context, 1 | -1][] = [];
    this.#waiting = waiting;
    try {
      const quiet = await findQuietPeriod(run);
      this.#known.set(run, { position, quiet });
      // Whatever else the user has done meanwhile takes precedence.
      if (isPaused(context) && positionOf(run) === position) finish(context, quiet);
    } finally {
      this.#waiting = null;
    }
    for (const [later, direction] of waiting) if (isPaused(later)) this.press(later, direction);
  }
}

function finish(context: Context, quiet: QuietPeriod | null): void {
  if (quiet) context.store.liveStore.say((t) => t.toolbar.settled(quiet.ms / 1_000, quiet.hasIgnored));
  else stepToChange(context, 1, lookAheadMs(context.run));
}

/** A copy has no Auto traffic, membership goal or breakpoints, and a script may wait for longer than the look-ahead. */
function isPredictable({ store, run }: Context): boolean {
  const { breakpoints } = store.liveStore;
  const hasBreakpoints = breakpoints.stopsInRust || breakpoints.list(run).some(({ enabled }) => enabled);
  const isScripted = run.scriptPosition() < (run.experiment.script?.length ?? 0);
  const isDriven = store.state.traffic || store.goal !== null || isScripted;
  return !isDriven && !hasBreakpoints;
}

const isPaused = ({ store, run }: Context): boolean => store.run === run && !store.state.playing;

function positionOf(run: Run): string {
  const { branch, step, timeMs } = run.frame().header;
  return `${branch} ${step} ${timeMs}`;
}
