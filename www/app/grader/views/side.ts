// The right column: the brief of the stage, and the cluster.

import courses from 'build-briefs';
import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { isComposing } from '../../../src/util/key-event.js';
import { learnUrl } from '../../learn-url.js';
import { CONTEXT, FIELDS, HANDLERS, MESSAGES, type Member, parametersOf } from '../api.js';
import type { Page, Tab } from '../page.js';
import { STRINGS } from '../strings.js';
import { reveal } from './reveal.js';

const TABS: readonly Tab[] = ['brief', 'cluster'];

export function side(page: Page): TemplateResult {
  const t = STRINGS[page.language];
  const onKey = (event: KeyboardEvent) => {
    if (isComposing(event) || (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight')) return;
    page.showTab(page.tab === 'brief' ? 'cluster' : 'brief');
    reveal(`#tab-${page.tab}`);
  };
  const tab = (name: Tab) =>
    html`<button type="button" class="ghost" role="tab" id="tab-${name}" aria-controls=${name} aria-selected=${name === page.tab} tabindex=${name === page.tab ? 0 : -1} @click=${() => page.showTab(name)}>${t[name]}</button>`;
  return html`<div class="side">
    <div role="tablist" aria-label=${t.views} @keydown=${onKey}>${TABS.map(tab)}</div>
    ${keyed(
      page.stage,
      html`<div id="brief" role="tabpanel" aria-labelledby="tab-brief" tabindex="0" ?hidden=${page.tab !== 'brief'} @click=${followRuleLink}>${brief(page)}</div>`,
    )}
    <div id="cluster" role="tabpanel" aria-labelledby="tab-cluster" ?hidden=${page.tab !== 'cluster'}>
      <p class="empty" ?hidden=${page.hasRun}>${t.noRun}</p>
      <div id="stage" ?hidden=${!page.hasRun}></div>
    </div>
  </div>`;
}

/** The hash holds the stage, so a link to a rule must not change it. */
function followRuleLink(event: Event): void {
  const link = (event.target as Element).closest<HTMLAnchorElement>('a[href^="#rule-"]');
  if (!link) return;
  event.preventDefault();
  reveal(link.hash);
}

function brief(page: Page): TemplateResult {
  const { language, stage } = page;
  const t = STRINGS[language];
  const course = courses[language];
  const { title, text, hints, lessons, rules } = course.briefs[stage];
  const shown = page.hints.get(stage) ?? 0;
  const showHint = () => {
    page.hints.set(stage, shown + 1);
    page.draw();
    reveal('.hints li:last-child');
  };
  const showSolution = async () => {
    await page.workspace.showSolution(stage);
    reveal('.code', false);
    page.workspace.editor?.focus();
  };
  const ruleItem = (id: string) => {
    const rule = course.rules.get(id);
    return html`<li id="rule-${id}" tabindex="-1">${rule?.sentence} <small>${rule?.section?.startsWith('§') ? rule.section : ''}</small></li>`;
  };
  return html`<h2 class="unseen">${title}</h2>
    ${text}
    <h3>${t.hints}</h3>
    <ol class="hints">${hints.slice(0, shown).map((hint) => html`<li tabindex="-1">${hint}</li>`)}</ol>
    <div class="buttons">
      ${shown < hints.length ? html`<button type="button" id="next-hint" @click=${showHint}>${t.showHint(shown + 1, hints.length)}</button>` : nothing}
      <button type="button" id="solution" @click=${showSolution}>${t.showSolution}</button>
    </div>
    <h3>${t.lessons}</h3>
    <ul>${lessons.map((id) => html`<li><a href=${learnUrl(id, language)} target="_blank">${course.lessons.get(id)}</a></li>`)}</ul>
    <h3>${t.rules}</h3>
    <ul>${rules.map(ruleItem)}</ul>
    ${reference(page)}
    <h3>${t.otherLanguages}</h3>
    <p>${t.otherLanguagesHow}</p>
    <ul>${['rust', 'go'].map((name) => html`<li><code>npx raft-playground new my-raft --language ${name}</code></li>`)}</ul>
    <p>${t.otherLanguagesNames} <a href="docs/build-wasm.html" target="_blank">${t.otherLanguagesManual}</a></p>
    <p><a href=${language === 'zh' ? 'docs/go-test.zh.html' : 'docs/go-test.html'} target="_blank">${t.goLab}</a></p>
    <p><a href="docs/build.html" target="_blank">${t.manual}</a></p>`;
}

function reference({ language, stage }: Page): TemplateResult {
  const t = STRINGS[language];
  const members = (table: Record<string, Member>, prefix: string) =>
    Object.entries(table)
      .filter(([, member]) => member.stage <= stage)
      .map(([name, member]) => html`<dt>${prefix}${name}${parametersOf(member)}</dt><dd>${member[language]}</dd>`);
  const messages = Object.entries(MESSAGES)
    .filter(([, message]) => message.stage <= stage)
    .map(([type, { fields }]) => html`<dt>${type}</dt><dd>${fields.join(', ') || '–'}</dd>`);
  return html`<h3>${t.reference}</h3>
    <h4>${t.handlers}</h4>
    <dl>${members(HANDLERS, '')}</dl>
    <h4>${t.fields}</h4>
    <dl>${members(FIELDS, 'this.')}</dl>
    <h4>ctx</h4>
    <dl>${members(CONTEXT, 'ctx.')}</dl>
    <h4>${t.messages}</h4>
    <dl>${messages}</dl>
    <p>${t.moreFields}</p>`;
}
