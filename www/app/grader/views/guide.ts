// The left column: the stages, the summary, the list of tests and the buttons that run the code.

import courses from 'build-briefs';
import { html, nothing, type TemplateResult } from 'lit';
import { testsOf } from '../../../../course/grader/tests.js';
import type { Stage, TestInfo } from '../../../../course/grader/types.js';
import { STAGES } from '../address.js';
import { hasPassed, type Page } from '../page.js';
import { STRINGS, type Strings } from '../strings.js';
import { reveal } from './reveal.js';

type Status = keyof Strings['statuses'];

const SIGNS: Record<Status, string> = { passed: '✓', failed: '✗', running: '●', skipped: '○' };

export function guide(page: Page): TemplateResult {
  const t = STRINGS[page.language];
  const { briefs } = courses[page.language];
  const stageButton = (stage: Stage) => {
    const isPassed = hasPassed(stage);
    return html`<button type="button" class="ghost" data-stage=${stage} ?data-passed=${isPassed} aria-current=${stage === page.stage ? 'step' : nothing} @click=${() => page.selectStage(stage)}>
      <span class="number" aria-hidden="true">${isPassed ? SIGNS.passed : stage}</span>${briefs[stage].name}
      ${isPassed ? html`<span class="unseen">${t.statuses.passed}</span>` : nothing}
    </button>`;
  };
  const readBrief = () => {
    page.showTab('brief');
    reveal('#brief');
  };
  return html`<div class="guide">
    <nav aria-label=${t.stages}>${STAGES.map(stageButton)}</nav>
    <h1 tabindex="-1">${page.stage}. ${briefs[page.stage].title}</h1>
    <p>${briefs[page.stage].summary} <button type="button" class="link" @click=${readBrief}>${t.readBrief}</button></p>
  </div>`;
}

function statusOf({ progress, report, result }: Page, tests: readonly TestInfo[], test: TestInfo): Status {
  if (progress?.test === test.id) return progress.isShrinking ? 'failed' : 'running';
  if (progress) return tests.indexOf(test) < progress.done ? 'passed' : 'skipped';
  // A failure file is replayed without a report.
  if (!report && result?.kind === 'failed' && result.failure.trial.test === test.id) return 'failed';
  return report?.tests.find(({ id }) => id === test.id)?.status ?? 'skipped';
}

function statusOfAll(statuses: Status[]): Status {
  return (['failed', 'running', 'skipped'] as const).find((status) => statuses.includes(status)) ?? 'passed';
}

export function testList(page: Page): TemplateResult {
  const t = STRINGS[page.language];
  const tests = testsOf(page.stage);
  const earlier = new Set(page.stage === 1 ? [] : testsOf((page.stage - 1) as Stage).map(({ id }) => id));
  const label = (status: Status, title: string) =>
    html`<span class="sign" aria-hidden="true">${SIGNS[status]}</span><span>${title}<span class="unseen">: ${t.statuses[status]}</span></span>`;
  const titleOf = (test: TestInfo, status: Status) => {
    if (test.group !== 'random') return test.title[page.language];
    if (status === 'passed' || status === 'skipped') return t.randomTrials(page.trials);
    const done = page.progress ?? page.report;
    return done ? t.randomTrial(Math.min(done.trials + 1, page.trials), page.trials) : test.title[page.language];
  };
  const isIncomplete = (test: TestInfo) => page.report?.incomplete.some(({ id }) => id === test.id);
  const row = (test: TestInfo) => {
    const status = statusOf(page, tests, test);
    const hasNote = page.report?.notes.some(({ trial }) => trial.test === test.id);
    const remark = isIncomplete(test) ? t.isIncomplete : hasNote && t.hasNote;
    const tag = remark ? html`<small class="has-note">${remark}</small>` : nothing;
    return html`<li class="row" data-test=${test.id} data-status=${status}>${label(status, titleOf(test, status))}${tag}</li>`;
  };
  const group = (heading: string, members: TestInfo[]) => {
    const isFolded = ({ id, group }: TestInfo) => earlier.has(id) && (group === 'rule' || group === 'schedule');
    const folded = members.filter(isFolded);
    const status = statusOfAll(folded.map((test) => statusOf(page, tests, test)));
    const fold = html`<details ?open=${status === 'failed' || folded.some(isIncomplete)}>
      <summary class="row" data-status=${status}>${label(status, t.earlierTests(folded.length))}</summary>
      <ul>${folded.map(row)}</ul>
    </details>`;
    return html`<h2>${heading}</h2>${folded.length > 0 ? fold : nothing}<ul>${members.filter((test) => !isFolded(test)).map(row)}</ul>`;
  };
  const setStrict = ({ target }: Event) => {
    page.isStrict = (target as HTMLInputElement).checked;
  };
  return html`<section class="tests" aria-label=${t.tests} tabindex="0">
    <label class="strict"><input type="checkbox" id="strict" .checked=${page.isStrict} @change=${setStrict} />${t.strict}</label>
    ${group(
      t.ruleTests,
      tests.filter((test) => test.group === 'rule'),
    )}
    ${group(
      t.clusterTests,
      tests.filter((test) => test.group !== 'rule'),
    )}
  </section>`;
}

/** Test and Stop are one button, so that it keeps the focus. */
export function runButtons(page: Page): TemplateResult {
  const t = STRINGS[page.language];
  const { isTesting } = page;
  const test = async () => {
    const tested = page.test();
    reveal('.result', false);
    await tested;
    reveal('.result', false);
  };
  const run = () => {
    void page.run();
    reveal('.side', false);
  };
  return html`<div class="run-buttons">
    <button type="button" class="primary large" id=${isTesting ? 'stop' : 'test'} title=${isTesting ? nothing : t.testHint} @click=${() => (isTesting ? page.stop() : test())}>${isTesting ? t.stop : t.test}</button>
    <button type="button" class="large" id="run" title=${t.runHint} @click=${run}>${t.run}</button>
  </div>`;
}
