import '../../engine/wording/catalog.js';
import { pageError } from '../../scenario/reasons.js';
import { RecordedRun } from '../../scenario/recorded/recorded-run.js';
import { withRecordedStory } from '../playback/recorded-story.js';

/**
 * Opens a recorded run at its first step. Throws if `isRuleOn`, the page's setting of the rule that the scenario is about,
 * differs from the setting with which the run was recorded.
 */
export function openRecordedRun(text: string, isRuleOn?: boolean): RecordedRun {
  const run = RecordedRun.parse(text);
  const rule = run.rules().find(({ name }) => name === run.experiment.rule);
  if (rule && rule.on !== (isRuleOn ?? rule.on)) throw pageError('ruleIsRecorded', {});
  return withRecordedStory(run);
}
