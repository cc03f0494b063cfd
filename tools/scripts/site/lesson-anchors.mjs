// A lesson names the steps of its scenario's script. The page counts them.

/**
 * @typedef {{ name?: string }[]} Script
 * @typedef {{ script?: Script, variants?: { id: string, script?: Script }[] }} NamedScenario
 * @typedef {{ runs?: Record<string, { steps?: { at?: { line?: unknown } }[] }> }} WrittenLesson
 */

/**
 * The lesson with the number of a script step, from 1, in place of each name. Throws if a name is unknown or repeated.
 *
 * @template {WrittenLesson} T
 * @param {T} lesson
 * @param {NamedScenario} scenario
 * @returns {T}
 */
export function withLineNumbers(lesson, scenario) {
  const runs = Object.entries(lesson.runs ?? {}).map(([key, run]) => {
    const variant = scenario.variants?.find(({ id }) => id === key.split('/')[0]);
    const names = (variant?.script ?? scenario.script ?? []).map(({ name }) => name);
    const steps = run.steps?.map((step, i) => {
      if (step.at?.line === undefined) return step;
      return { ...step, at: { ...step.at, line: lineOf(step.at.line, names, `${key}: step ${i + 1}`) } };
    });
    return [key, { ...run, steps }];
  });
  return { ...lesson, runs: Object.fromEntries(runs) };
}

/**
 * @param {unknown} name
 * @param {unknown[]} names
 * @param {string} where
 */
function lineOf(name, names, where) {
  const index = names.indexOf(name);
  if (index < 0) {
    const known = names.filter(Boolean).join(', ') || 'none';
    throw new Error(`${where}: no script step has the name ${JSON.stringify(name)}; the names are: ${known}`);
  }
  if (index !== names.lastIndexOf(name))
    throw new Error(`${where}: several script steps have the name ${JSON.stringify(name)}`);
  return index + 1;
}
