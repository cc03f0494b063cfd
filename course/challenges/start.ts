// Plays a challenge's run up to the position at which the learner takes over.

import type { Scenario } from '../../www/src/analysis/index.js';
import { refuse } from '../../www/src/engine/arguments.js';
import { Cluster } from '../../www/src/engine.js';
import { type Anchor, runKey } from '../../www/src/scenario/lessons/lesson.js';
import { pageError } from '../../www/src/scenario/reasons.js';
import { DEFAULT_JSON_VERSION } from '../../www/src/scenario/text-form/compiler/versions.js';
import { loadModule } from '../../www/src/store/failure.js';
import { reach, scriptedRun } from '../../www/src/store/playback/lesson-story.js';
import { baselineJson, lessonOf, scenarioJson, scenarioNames } from '../../www/src/store/sources/scenarios.js';
import { isBaseline, openSimulation, type Simulation } from './simulation.js';
import type { Challenge, LessonStart } from './types.js';

/** A scenario, and what its run waits for, in order. */
interface Opening {
  scenario: Scenario;
  anchors: Anchor[];
}

/**
 * With `ruleOn`, the missing rule is on from the beginning. If the start cannot be reached that way, the rule is
 * switched on at the start.
 */
export async function openStart(challenge: Challenge, ruleOn = false): Promise<Simulation> {
  const { start, without, id, title } = challenge;
  const opening: Opening =
    'lesson' in start
      ? await lessonOpening(start)
      : {
          scenario: { version: DEFAULT_JSON_VERSION, id, title, script: [], ...start.scenario },
          anchors: [{ line: start.scenario.script?.length ?? 0 }],
        };
  const { variants: _variants, breaks: _breaks, question: _question, ...rest } = opening.scenario;
  const checkers = needsCheckers(challenge);
  const open = (on: boolean) => {
    const cluster = without ? merged(rest.cluster, { rules: { [without]: on } }) : rest.cluster;
    return playTo({ ...opening, scenario: { ...rest, cluster } }, checkers);
  };
  const withRule = ruleOn && (await open(true));
  if (withRule) return withRule;
  const simulation = await open(false);
  if (!simulation) throw pageError('startNeverReached', {}, { path: 'challenge.start' });
  if (ruleOn && without) simulation.run.act({ type: 'setRule', rule: without, on: true });
  return simulation;
}

/** The lines of the script that have not been executed at the last anchor are dropped. */
async function playTo({ scenario, anchors }: Opening, checkers: boolean): Promise<Simulation | null> {
  const simulation = await openSimulation(scenario, checkers);
  const scripted = scriptedRun(simulation.run);
  const isReached = anchors.every((anchor) => reach(scripted, anchor));
  const lines = scripted.linesCarriedOut();
  if (isReached && lines === scenario.script.length) return simulation;
  simulation.run.dispose();
  const cut = { ...scenario, script: scenario.script.slice(0, lines) };
  return isReached ? playTo({ scenario: cut, anchors }, checkers) : null;
}

/** Whether any condition, at any depth, is about the consistency of the history. */
const needsCheckers = ({ goal, deadEnds }: Challenge): boolean =>
  JSON.stringify([goal, deadEnds]).includes('"type":"history"');

async function lessonOpening({ lesson: id, run: key = 'main', step, cluster = {} }: LessonStart): Promise<Opening> {
  const json = scenarioNames().includes(id) ? scenarioJson(id) : baselineJson(id);
  const [lesson, scenario] = await Promise.all([lessonOf(id), json.then((text) => scenarioOfRun(text, key))]);
  const runs = lesson?.runs ?? {};
  const steps = Object.hasOwn(runs, key) ? runs[key]?.steps : undefined;
  if (!steps || !scenario) refuse('challenge.start.run', { type: 'oneOf', names: Object.keys(runs) }, key);
  if (step > steps.length) refuse('challenge.start.step', { type: 'integer', min: 0, max: steps.length }, step);
  return {
    scenario: { ...scenario, cluster: merged(scenario.cluster, cluster) },
    anchors: steps.slice(0, step).map(({ at }) => at),
  };
}

async function scenarioOfRun(json: string, key: string): Promise<Scenario | undefined> {
  if (isBaseline(JSON.parse(json))) return (await loadModule(import('./baseline.js'))).variantOf(json, key);
  const base = await Cluster.fromScenario(json);
  const found = base.runs().find(({ name }) => runKey(name) === key);
  base.dispose();
  return found?.scenario;
}

/** `changes` replaces single fields of the groups of settings, such as one rule. */
function merged(cluster: Scenario['cluster'], changes: object): Scenario['cluster'] {
  const result: Record<string, unknown> = { ...cluster };
  for (const [name, value] of Object.entries(changes))
    result[name] = typeof value === 'object' ? { ...Object(result[name]), ...value } : value;
  return result as unknown as Scenario['cluster'];
}
