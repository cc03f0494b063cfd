import type { Run } from '../../engine/run.js';
import { markersOf } from '../events/marker-feed.js';
import type { Marker, RuleView, Scenario } from '../index.js';
import { isSafetyRule } from './rules.js';

/** The facts about a run that tell whether any safety rule was off. */
interface RuleFacts {
  scenario: Scenario;
  rules: readonly RuleView[];
  /** Must include every marker that switches a rule off. Others are ignored. */
  markers: readonly Marker[];
}

/**
 * The safety rules that were off at any time up to the current step. Switching one back on does not undo what happened without it.
 */
export function rulesEverOff(run: Run, facts?: RuleFacts): RuleView[] {
  return rulesOffBefore(run.frame().header.events, facts ?? readRuleFacts(run));
}

/** The safety rules that are off at any time on the current branch, including after the current step. */
export function rulesEverOffOnBranch(run: Run, facts?: RuleFacts): RuleView[] {
  return rulesOffBefore(Number.POSITIVE_INFINITY, facts ?? readRuleFacts(run));
}

function rulesOffBefore(events: number, facts: RuleFacts): RuleView[] {
  const atStart = facts.scenario.cluster.rules;
  const switched = new Set(
    facts.markers.filter((marker) => marker.id < events && ruleSwitchedOff(marker)).map(ruleSwitchedOff),
  );
  return facts.rules.filter(
    ({ name, on }) => isSafetyRule(name) && (!on || atStart?.[name] === false || switched.has(name)),
  );
}

/** The rule that a marker's action switched off, if any. */
export function ruleSwitchedOff({ event, data }: Marker): string | null {
  return event === 'acted' && data.type === 'setRule' && !data.on ? data.rule : null;
}

/** Whether a scenario begins without a safety rule. */
export function beginsModified({ cluster }: Scenario, rules: readonly RuleView[]): boolean {
  return rules.some(({ name }) => isSafetyRule(name) && cluster.rules?.[name] === false);
}

function readRuleFacts(run: Run): RuleFacts {
  return { scenario: run.experiment, rules: run.rules(), markers: markersOf(run) };
}
