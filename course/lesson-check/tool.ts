// What `npm run lesson` does, once tools/scripts/lesson.mjs has bundled it.

import type { Scenario } from '../../www/src/analysis/index.js';
import { openRun, runsOf } from './check.js';

export { checkLesson } from './check.js';

/** Prints each line of a run's script with the state after it. */
export async function traceScript(json: string, key: string, log: (text: string) => void): Promise<void> {
  const runs = await runsOf(json);
  const scenario: Scenario | undefined = runs.get(key);
  if (!scenario) throw new Error(`there is no run "${key}"; the runs are: ${[...runs.keys()].join(', ')}`);
  const opened = await openRun(scenario);
  const { script = [] } = scenario;
  let shown: string[] = [];
  for (let done = 0; done < script.length && opened.run.step < 100_000 && opened.run.stepOnce();) {
    if (opened.linesCarriedOut() === done) continue;
    done = opened.linesCarriedOut();
    const state = opened.state().split('\n');
    log(`line ${done}: ${JSON.stringify(script[done - 1]?.do ?? 'wait')}`);
    // Only what has changed.
    log(state.filter((line) => !shown.includes(line)).join('\n'));
    shown = state;
  }
  opened.dispose();
}
