import { html, nothing, type TemplateResult } from 'lit';
import { isSafetyRule } from '../../../analysis/cluster/rules.js';
import type { Diagnosis, RuleName } from '../../../analysis/index.js';
import type { PanelStrings } from '../../../i18n/index.js';
import { lessonUrl } from '../../../scenario/lessons/lesson-url.js';
import { pace } from '../shared/format.js';
import type { Sweep } from './chaos.js';
import { RESULTS, RULE_LESSONS, resultOf } from './diagnosis.js';
import { symptomText, symptomTitle } from './explanation.js';
import { stringsOf } from './strings.js';

export interface VerdictHost {
  t: PanelStrings;
  /** The site that has the lessons. `null`: there is none. */
  home: URL | null;
}

/** How many trials of a sweep had each result. */
export function resultCounts({ results, failed }: Sweep, t: PanelStrings): string[] {
  if (!results) return failed > 0 ? [stringsOf(t).failures(failed)] : [];
  return RESULTS.filter((result) => results[result]).map((result) => t.diagnosis.counts[result](results[result] ?? 0));
}

/** What a finished sweep has shown. */
export function sweepVerdict(sweep: Sweep, host: VerdictHost): TemplateResult {
  const { t } = host;
  const words = stringsOf(t);
  const { status, done, total, failed, perSecond, results, without } = sweep;
  const isBroken = failed > (results?.expected ?? 0);
  const untested = results && !results.harm ? without.filter(isSafetyRule) : [];
  const tone = isBroken ? 'broken' : status === 'ended' && untested.length === 0 ? 'ok' : 'limit';
  const counts = resultCounts(sweep, t).join(' ');
  return html`<div class="lab-verdict ${tone}">
    <p>${status === 'ended' ? words.ended(done) : words.cancelled(done, total)} ${isBroken ? nothing : words.allHeld}
      ${isBroken ? html`<b>${counts}</b>` : counts}
      ${perSecond === null ? nothing : html`<span class="quiet">${words.pace(pace(perSecond))}</span>`}</p>
    ${untested.length > 0 && done > 0 ? html`<p>${t.diagnosis.nothingBroken} ${lessonLinks(untested, host)}</p>` : nothing}
  </div>`;
}

/** What went wrong in one trial, and why. */
export function trialVerdict(diagnosis: Diagnosis, host: VerdictHost): TemplateResult {
  const { t } = host;
  const words = t.diagnosis;
  const { symptom, firstViolation, allowedBy } = diagnosis;
  const result = resultOf(diagnosis);
  const isDeafLeader = result === 'expected' && symptom.property === 'L1' && allowedBy.includes('checkQuorum');
  return html`
    <p>${words.at(t.ms(symptom.atMs), symptomText(symptom, t))} ${isDeafLeader ? words.deafLeader : nothing}</p>
    ${firstViolation ? html`<p>${words.firstViolation(t.ms(firstViolation.atMs), symptomTitle(firstViolation, t))}</p>` : nothing}
    <p>${words.causes[result](allowedBy.map((rule) => t.ruleName(rule)))} ${lessonLinks(allowedBy, host)}</p>`;
}

function lessonLinks(rules: readonly RuleName[], { t, home }: VerdictHost): TemplateResult[] {
  if (!home) return [];
  return rules.map(
    (rule) =>
      html`<a class="lesson-link" href=${lessonUrl(RULE_LESSONS[rule], t.tag, home)} target="_blank">${t.diagnosis.lesson(t.ruleName(rule))}</a> `,
  );
}
