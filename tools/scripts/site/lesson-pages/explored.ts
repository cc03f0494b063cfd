// The scenario that a lesson's sliders change. The engine's copy would not do: it leaves out values that are the default.

import { variantOf } from '../../../../www/app/lesson/address.js';
import { valueAt } from '../../../../www/app/lesson/patch.js';
import type { Scenario, ScriptStep } from '../../../../www/src/analysis/index.js';
import type { Exploration } from '../../../../www/src/scenario/lessons/lesson.js';

/** The explored run without its expectations, which other values would contradict. Throws if a slider names no number in it. */
export function exploredScenario(base: Scenario, { run = 'main', sliders }: Exploration): Scenario {
  const { version, id, title } = base;
  const variant = base.variants?.find((one) => one.id === variantOf(run));
  const rule = variant?.rule ?? base.rule;
  const scenario: Scenario = {
    version,
    id,
    title,
    ...(rule && { rule }),
    cluster: mergePatch(base.cluster, variant?.cluster ?? {}) as Scenario['cluster'],
    script: (variant?.script ?? base.script).map(withoutExpectations),
  };
  for (const pointer of sliders.flatMap(({ set }) => set))
    if (typeof valueAt(scenario, pointer) !== 'number')
      throw new Error(
        `course/content/lessons/${id}.yaml: a slider sets ${pointer}, which is not a number in its scenario`,
      );
  return scenario;
}

/** An emptied line stays, because the sliders name lines by their index. */
function withoutExpectations({ expect, expectOff, meanwhile, meanwhileOff, ...line }: ScriptStep): ScriptStep {
  return Object.keys(line).length > 0 ? line : { afterMs: 0 };
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** RFC 7396. */
function mergePatch(target: unknown, patch: unknown): unknown {
  if (!isObject(patch)) return patch;
  const merged = isObject(target) ? { ...target } : {};
  for (const [key, value] of Object.entries(patch))
    if (value === null) delete merged[key];
    else merged[key] = mergePatch(merged[key], value);
  return merged;
}
