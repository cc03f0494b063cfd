// Every safe style with every planted bug. A style must not hide a bug from the tests.

import { ATTACK, grade } from '../grade.js';
import { compile, runAdapting } from '../replay.js';
import { runTrial } from '../run.js';
import { randomTrial } from '../simulation/adversary.js';
import { calmTrial, scriptedTest } from '../tests.js';
import type { Report, Stage, Trial } from '../types.js';
import type { Bug } from './bugs.js';
import { CLOCKS } from './clocks.js';
import { DEPARTURES } from './departures.js';
import { type Edit, edited, STAGES, solution } from './sources.js';
import { SEPARATE_NODE, VARIANTS } from './variants.js';

export interface SafeStyle {
  name: string;
  /** The first stage in which it differs from the solution. */
  from: Stage;
  /** The node with further edits. Throws if an edit does not fit. */
  source(stage: Stage, edits: Edit[]): string;
}

export const SAFE_STYLES: SafeStyle[] = [
  ...VARIANTS.filter((variant) => variant !== SEPARATE_NODE).map<SafeStyle>(({ name, from, source }) => ({
    name,
    from,
    source: (stage, edits) => edited(source(stage), edits),
  })),
  ...DEPARTURES.map<SafeStyle>(({ name, edits: own }) => ({
    name,
    from: 1,
    source: (stage, edits) => edited(solution(stage), [...own, ...edits]),
  })),
  ...Object.entries(CLOCKS).map<SafeStyle>(([name, clock]) => ({
    name,
    from: 1,
    source: (stage, edits) => clock(edited(solution(stage), edits)),
  })),
];

const reports = new Map<string, Report>();

/** Without random trials. */
function reportOf(source: string, stage: Stage): Report {
  const key = `${stage}${source}`;
  const report = reports.get(key) ?? grade(source, { stage, trials: 0 });
  reports.set(key, report);
  return report;
}

export interface Cross {
  source: string;
  stage: Stage;
  /** The scripted test that finds the bug alone, as a failure. */
  finder: Trial | undefined;
}

/** The node with both, in the first stage where all edits fit and the style alone passes. `undefined` if there is none. */
export function cross(style: SafeStyle, bug: Bug): Cross | undefined {
  for (const stage of STAGES.slice(Math.max(style.from, bug.stage) - 1)) {
    let source: string;
    try {
      source = style.source(stage, bug.edits);
    } catch {
      continue;
    }
    if (!reportOf(style.source(stage, []), stage).passed) continue;
    const trial = reportOf(edited(solution(bug.stage), bug.edits), bug.stage).failure?.trial;
    return { source, stage, finder: trial && scriptedTest(trial.test) && { ...trial, stage } };
  }
  return undefined;
}

/** Whether it passes the scripted tests and `trials` random trials. What finds the bug alone runs first, and nothing is shrunk. */
export function survives({ source, stage, finder }: Cross, trials: number): boolean {
  const program = compile(source, calmTrial(stage));
  if ('code' in program) throw new Error(`The edits do not make a program: ${program.text.en}`);
  const passesTrials = () => {
    for (let seed = 1; seed <= trials; seed++)
      if (runTrial(program, randomTrial(stage, seed), ATTACK).error) return false;
    return true;
  };
  const passesScripts = () => grade(source, { stage, trials: 0 }).passed;
  if (!finder) return passesTrials() && passesScripts();
  return [...runAdapting(program, finder)].every(({ error }) => !error) && passesScripts() && passesTrials();
}
