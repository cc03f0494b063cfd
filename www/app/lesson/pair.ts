import type { Comparison } from '../../src/scenario/lessons/lesson.js';
import { create, t } from './dom.js';
import type { RunText } from './run-text.js';

/** Two runs that Next leads through in turn: a run, and then the same without its rule or a variant of it. */
export interface Pair {
  first: RunText;
  second: RunText;
  /** The number of steps that the second run begins with and that are not shown again. */
  shared: number;
  comparison: Comparison;
}

/** The pair of each run that is in one. This adds the notices to the page. */
export function pairRuns(runs: ReadonlyMap<string, RunText>): Map<RunText, Pair> {
  const pairs = new Map<RunText, Pair>();
  for (const first of runs.values()) {
    const second = runs.get(first.element.dataset.versus ?? '');
    if (!second) continue;
    const shared = first.sharedSteps(second);
    addNotice(second, shared);
    const pair = { first, second, shared, comparison: JSON.parse(first.element.dataset.compare as string) };
    pairs.set(first, pair).set(second, pair);
  }
  return pairs;
}

/** The run that follows the ending of a run, by that run. This adds the notices to the page. */
export function sequelsOf(
  runs: ReadonlyMap<string, RunText>,
  pairs: ReadonlyMap<RunText, Pair>,
): Map<RunText, RunText> {
  const sequels = new Map<RunText, RunText>();
  for (const run of runs.values()) {
    // A main run that is in no pair is followed by the lesson's first pair, if there is one.
    const [firstPaired] = run.key === 'main' && !pairs.has(run) ? pairs.keys() : [];
    const sequel = runs.get(run.element.dataset.sequel ?? '') ?? firstPaired;
    if (!sequel) continue;
    addNotice(sequel, 0);
    sequels.set(pairs.get(run)?.second ?? run, sequel);
  }
  return sequels;
}

/** Says what differs, above the first step that is the run's own. */
function addNotice(run: RunText, shared: number): void {
  run.steps[shared]?.item.prepend(create('p', 'second-run', create('b', '', run.title), ' ', t.secondRun(shared)));
}
