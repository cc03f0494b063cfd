import type { Run } from '../../../www/src/engine/run.js';
import type { Position } from '../../../www/src/scenario/presentation/story.js';

export interface Bounds {
  start: Position;
  end: Position;
}

/** An attempt's run as the views of a challenge get it: it takes no actions, and moves only within the bounds. */
export function boundedRun(run: Run, bounds: () => Bounds, dispose: () => void): Run {
  const stepsLeft = () => bounds().end.step - run.frame().header.step;
  const seek = (step: number) => run.seek(Math.max(bounds().start.step, Math.min(step, bounds().end.step)));
  const advanceTo: Run['advanceTo'] = (timeMs, { maxSteps = Number.POSITIVE_INFINITY } = {}) => {
    const until = Math.min(timeMs, bounds().end.timeMs);
    const left = stepsLeft();
    const { nextTimeMs } = run.frame().header;
    // After the last step, time may still pass.
    if (left <= 0 && nextTimeMs >= 0 && nextTimeMs <= until) return 0;
    return run.advanceTo(until, { maxSteps: Math.min(maxSteps, Math.max(left, 1)) });
  };
  const own: Partial<Run> & { isModified: false } = {
    abilities: new Set([...run.abilities].filter((ability) => ability !== 'act' && ability !== 'cluster')),
    isModified: false,
    // Its script has been played, and tells no story.
    experiment: { ...run.experiment, script: [] },
    step: () => stepsLeft() > 0 && run.step(),
    advanceTo,
    seek,
    seekTime(timeMs) {
      seek(run.stepAt(timeMs));
      advanceTo(timeMs);
    },
    dispose,
  };
  return new Proxy(own, {
    get(_, name) {
      const value: unknown = Reflect.get(name in own ? own : run, name);
      return typeof value === 'function' ? value.bind(run) : value;
    },
  }) as unknown as Run;
}
