// The card under the editor. It shows the progress of the tests, a pass or a failure.

import courses from 'build-briefs';
import { html, nothing, type TemplateResult } from 'lit';
import { describeAction } from '../../../../course/grader/actions.js';
import { testsOf } from '../../../../course/grader/tests.js';
import type { Failure, Problem, Report } from '../../../../course/grader/types.js';
import { learnUrl } from '../../learn-url.js';
import { STAGES } from '../address.js';
import { linesOf, type Page, type Result } from '../page.js';
import { STRINGS } from '../strings.js';
import { reveal } from './reveal.js';

const MAX_ACTIONS = 12;

/** The grader puts code between backticks. */
const withCode = (text: string): unknown[] =>
  text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 1 ? html`<code>${part}</code>` : part));

export function resultCard(page: Page): TemplateResult {
  const { result, workspace } = page;
  const t = STRINGS[page.language];
  const isEdited = result && result.source !== workspace.source && result.kind !== 'testing';
  // A failure needs the room.
  const advisesDownload = workspace.store.isStored && !workspace.preview && result?.kind !== 'failed';
  return html`<div class="result">
    <div role="status">${result ? card(page, result) : nothing}</div>
    ${result?.kind === 'passed' ? incomplete(page, result.report) : nothing}
    ${notes(page)}
    ${isEdited ? html`<p class="edited">${t.edited}</p>` : nothing}
    ${advisesDownload ? html`<p class="keep-a-copy">${t.keepACopy}</p>` : nothing}
  </div>`;
}

function card(page: Page, result: Result): TemplateResult {
  switch (result.kind) {
    case 'testing':
      return testing(page);
    case 'stopped':
      return html`<div class="card stopped"><p>${STRINGS[page.language].stopped}</p></div>`;
    case 'passed':
      return passed(page, result.report);
    case 'replayed':
      return html`<div class="card passed">
        <h2>${STRINGS[page.language].noLongerFails}</h2>
        <p>${STRINGS[page.language].noLongerFailsWhy}</p>
      </div>`;
    case 'failed':
      return failed(page, result);
    case 'error':
      return html`<div class="card failure" tabindex="0">
        <h2>${result.error.text[page.language]}</h2>
      </div>`;
  }
}

function incomplete({ language, stage }: Page, report: Report): TemplateResult | typeof nothing {
  if (report.incomplete.length === 0) return nothing;
  const titles = new Map(testsOf(stage).map(({ id, title }) => [id, title[language]]));
  const reasons = new Set(report.incomplete.map(({ reason }) => reason[language]));
  const item = (text: string) => {
    const tests = report.incomplete.filter(({ reason }) => reason[language] === text);
    return html`<li>${text}<ul>${tests.map(({ id }) => html`<li>${titles.get(id) ?? id}</li>`)}</ul></li>`;
  };
  return html`<details class="card notes incomplete" open>
    <summary>${STRINGS[language].incomplete(report.incomplete.length)}</summary>
    <ul>${[...reasons].map(item)}</ul>
  </details>`;
}

/** Folded under a failure or a list of incomplete tests, which need the room. */
function notes(page: Page): TemplateResult | typeof nothing {
  const { result, report, language } = page;
  const t = STRINGS[language];
  const failure = result?.kind === 'failed' ? result.failure : null;
  const isOfReport = result?.kind === 'passed' || (failure !== null && failure === report?.failure);
  const all: (Problem | Failure)[] =
    result?.kind === 'replayed' ? result.notes : isOfReport ? (report?.notes ?? []) : [];
  const listed = all.filter((note) => !('hash' in note) || note.hash !== failure?.hash);
  if (listed.length === 0) return nothing;
  const show = (note: Failure) => {
    void page.showNote(note);
    reveal('.side', false);
  };
  const placeOf = (note: Failure) => {
    const { line, sourceFile } = note.nearby ?? note;
    return line ? ` · ${note.nearby ? t.nearby : ''}${sourceFile ? `${sourceFile}:${line}` : t.line(line)}` : '';
  };
  const link = (note: Failure) =>
    html`<button type="button" class="link" @click=${() => show(note)}>${t.showNote}${placeOf(note)}</button>`;
  return html`<details class="card notes" ?open=${!failure && !(isOfReport && report?.incomplete.length)}>
    <summary>${(failure ? t.notesOfFailure : t.notes)(listed.length)}</summary>
    <ul>${listed.map((note) => html`<li>${withCode(note.text[language])} ${'trial' in note ? link(note) : nothing}</li>`)}</ul>
  </details>`;
}

function testing({ progress, trials, language }: Page): TemplateResult {
  const t = STRINGS[language];
  // The random trials take most of the time.
  const done = progress ? 0.1 * (progress.done / progress.total) + 0.9 * (progress.trials / trials) : 0;
  return html`<div class="card testing">
    <p>${progress?.isShrinking ? t.shrinking : t.testing}</p>
    <progress aria-label=${t.tests} value=${done.toFixed(2)}></progress>
  </div>`;
}

function passed(page: Page, { tests, trials }: Report): TemplateResult {
  const t = STRINGS[page.language];
  const next = STAGES.find((stage) => stage > page.stage);
  const goOn = () => {
    if (next) page.selectStage(next);
    reveal('h1');
  };
  const onward = next
    ? html`<button type="button" class="primary" id="next" @click=${goOn}>${t.nextStage(courses[page.language].briefs[next].name)}</button>`
    : html`<p>${t.allStages}</p>`;
  return html`<div class="card passed">
    <h2>${t.stagePassed(page.stage)}</h2>
    <p>${t.noFailure(tests.length, trials)}</p>
    ${page.workspace.isOwn ? onward : html`<p>${t.notCounted}</p>`}
  </div>`;
}

function lineLinks(page: Page, failure: Failure): TemplateResult[] {
  const t = STRINGS[page.language];
  const { sourceFile } = failure.nearby ?? failure;
  if (sourceFile)
    return linesOf(failure).map(
      (line, index) => html`${['', t.calledFrom][index] ?? t.comma}<code>${sourceFile}:${line}</code>`,
    );
  return linesOf(failure).map(
    (line, index) =>
      html`${['', t.calledFrom][index] ?? t.comma}<button type="button" class="link ${index === 0 ? 'line' : 'caller'}" @click=${() => page.goToLine(index)}>${t.line(line)}</button>`,
  );
}

function actionList({ language }: Page, failure: Failure): TemplateResult | typeof nothing {
  const { shrunkFrom, faultsEndedMs } = failure;
  const { actions, stage } = failure.trial;
  const t = STRINGS[language];
  if (actions.length === 0 && !shrunkFrom) return nothing;
  const hidden = actions.length - MAX_ACTIONS;
  const items = actions.slice(0, MAX_ACTIONS).map((action) => html`<li>${describeAction(action)[language]}</li>`);
  return html`<div class="actions">
    <span>${shrunkFrom ? t.reduced(shrunkFrom, actions.length) : t.actions}</span>
    <ol>${items}</ol>
    ${hidden > 0 ? t.moreActions(hidden) : nothing}
    ${actions.length > 0 && faultsEndedMs !== undefined ? html`<p class="faults-end">${t.faultsEnd}${stage > 1 ? t.lastCommand : nothing}</p>` : nothing}
  </div>`;
}

function failed(page: Page, result: Result & { kind: 'failed' }): TemplateResult {
  const { language } = page;
  const t = STRINGS[language];
  const { failure, isOpen, showsHint } = result;
  const { handler, server, line, nearby, handlerLine, trigger, observed, hint, call } = failure;
  const test = testsOf(failure.trial.stage).find(({ id }) => id === failure.trial.test);
  const rule = courses[language].rules.get(failure.rule ?? '');
  const lesson = courses[language].lessons.get(failure.lesson ?? '');
  const isOtherRule = rule && test?.rule && test.rule !== failure.rule;
  const testName = test
    ? html`<span class="test"><b>${isOtherRule ? t.duringTest : t.failedTest}</b>${test.title[language]}</span>`
    : nothing;
  const place = handler && server !== null ? `${t.inCall(handler, server)}${line === null ? '' : ' · '}` : '';
  const toLine = nearby ? ` · ${t.nearby}` : handlerLine ? t.handlerBegins : '';
  const toggleHint = () => {
    result.showsHint = !showsHint;
    page.draw();
  };
  const inCluster = (use: () => unknown) => () => {
    use();
    reveal('.side', false);
  };
  return html`<div class="card failure">
    <div class="account" tabindex="0">
      <h2>${withCode(failure.text[language])}</h2>
      <p>${place}${toLine}${lineLinks(page, failure)}</p>
      ${failure.trial.note === failure.code ? html`<p>${t.failsAsStrict}</p>` : nothing}
      ${handlerLine === undefined ? nothing : html`<p class="no-lines">${t.noLines}</p>`}
      ${hint && showsHint ? html`<p class="hint">${withCode(hint[language])}</p>` : nothing}
      ${observed ? html`<div class="observed"><b>${t.observed}</b><ul>${observed.map((fact) => html`<li>${fact[language]}</li>`)}</ul></div>` : nothing}
      ${trigger && line === null ? html`<p class="trigger"><b>${t.trigger}</b>${trigger[language]}</p>` : nothing}
      ${actionList(page, failure)}
      <p>
        ${isOtherRule ? nothing : testName}
        ${rule ? html`<span class="rule"><b>${t.rule}</b>${rule.sentence} ${rule.section?.startsWith('§') ? rule.section : ''}</span>` : nothing}
        ${isOtherRule ? testName : nothing}
        ${lesson ? html`<span class="lesson"><b>${t.lesson}</b><a href=${learnUrl(failure.lesson ?? '', language)} target="_blank">${lesson}</a></span>` : nothing}
      </p>
    </div>
    <div class="buttons">
      ${call === null || typeof result.source !== 'string' ? nothing : html`<button type="button" class="primary" id="debug" ?disabled=${!isOpen} @click=${inCluster(() => page.debug())}>${t.debug}</button>`}
      ${call === null && !isOpen ? nothing : html`<button type="button" id="why" ?disabled=${!isOpen} @click=${inCluster(() => page.why())}>${t.why}</button>`}
      ${hint ? html`<button type="button" id="hint" aria-expanded=${showsHint} @click=${toggleHint}>${t.hint}</button>` : nothing}
    </div>
  </div>`;
}
