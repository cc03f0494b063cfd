import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { QuorumDesign } from '../../model/baseline.js';
import type { ContrastEvent, ContrastServer } from '../../model/index.js';
import { serverActions } from './actions.js';
import { type BaselineProps, linksOf, roleOf } from './props.js';

/** How many of the latest events are listed. */
const MAX_EVENTS = 60;

const input = (event: Event) => event.target as HTMLInputElement;

/** The design, the choice of a variant, and the anomalies so far. */
export function summary(props: BaselineProps, titles: string[], variant: number): TemplateResult {
  const { words, design, dispatch } = props;
  const choice = html`
    <label class="variant"><span class="quiet">${words.variant}</span>
      <select data-do="variant" @change=${(event: Event) => dispatch({ name: 'variant', detail: Number(input(event).value) })}>
        ${titles.map((title, i) => html`<option value=${i} .selected=${live(i === variant)}>${title}</option>`)}
      </select></label>`;
  return html`
    <p class="design">${design.type === 'raft' ? nothing : words.about[design.type]}</p>
    ${titles.length > 1 ? choice : nothing}
    ${counters(props)}`;
}

/** The anomalies so far. */
export function counters({ words, view, design }: BaselineProps): TemplateResult {
  const counter = (name: 'staleReads' | 'conflicts') =>
    html`<div class=${view[name] > 0 ? 'bad' : ''}><dt>${words[name]}</dt><dd data-count=${name}>${view[name]}</dd></div>`;
  return html`<dl class="counters">${counter('staleReads')} ${design.type === 'quorum' ? counter('conflicts') : nothing}</dl>`;
}

/** The quorum sizes, the servers and the links, each with its actions. */
export function inspector(props: BaselineProps): TemplateResult {
  const { words, view, design, dispatch } = props;
  const links = linksOf(view).map(
    ({ a, b, isCut }) => html`
      <button type="button" class="small ${isCut ? 'cut' : ''}" data-act="link ${a} ${b}" aria-label=${words.link(a, b, isCut)} title=${words.link(a, b, isCut)}
        @click=${() => dispatch({ name: 'act', detail: { type: isCut ? 'mend' : 'cut', a, b } })}>S${a}–S${b}</button>`,
  );
  return html`
    ${design.type === 'quorum' ? quorums(props, design) : nothing}
    <section><h3>${words.servers}</h3><ul class="rows">${view.servers.map((server) => serverRow(props, server))}</ul></section>
    <section><h3>${words.links}</h3><div class="buttons">${links}</div></section>`;
}

/** The events up to the current step, the latest first. A click goes to an event's step. */
export function eventList({ words, view, dispatch }: BaselineProps, events: readonly ContrastEvent[]): TemplateResult {
  const listed = events.slice(0, view.events).filter(({ fact }) => fact !== null);
  if (listed.length === 0) return html`<p class="quiet">${words.noEvents}</p>`;
  const row = (event: ContrastEvent) => html`
    <li class=${event.name}><button type="button" class="plain" @click=${() => dispatch({ name: 'seekStep', detail: event.step })}><span class="quiet">${event.timeMs.toFixed(0)} ms</span> ${words.event(event)}</button></li>`;
  return html`<ol class="baseline-events" reversed>${listed.slice(-MAX_EVENTS).reverse().map(row)}</ol>`;
}

function quorums({ words, view, dispatch }: BaselineProps, design: QuorumDesign): TemplateResult {
  const { n = view.servers.length, r = 1, w = 1, writeBack = false } = design;
  const change = (patch: Partial<QuorumDesign>) => {
    const next = { ...design, n, r, w, ...patch };
    // A quorum cannot be larger than the number of replicas.
    dispatch({
      name: 'configure',
      detail: { design: { ...next, r: Math.min(next.r, next.n), w: Math.min(next.w, next.n) } },
    });
  };
  const slider = (name: 'n' | 'r' | 'w', value: number, max: number) => html`
    <label class="slider"><span>${words.quorum[name]}</span>
      <input type="range" min="1" max=${max} .value=${String(value)} data-quorum=${name} @change=${(event: Event) => change({ [name]: Number(input(event).value) })} />
      <output>${value}</output></label>`;
  return html`
    <section class="quorum-sizes" role="group" aria-label=${words.quorums}>
      ${slider('n', n, view.servers.length)} ${slider('r', r, n)} ${slider('w', w, n)}
      <label class="check" title=${words.writeBackHint}><input type="checkbox" data-quorum="writeBack" .checked=${writeBack}
        @change=${(event: Event) => change({ writeBack: input(event).checked })} /> ${words.writeBack}</label>
      <p class="overlap ${r + w > n ? '' : 'bad'}">${words.overlap(n, r, w)}</p>
    </section>`;
}

function serverRow({ words, design, dispatch }: BaselineProps, server: ContrastServer): TemplateResult {
  const { id } = server;
  const buttons = serverActions(server, design, words).map(
    ({ label, action }) =>
      html`<button type="button" class="small" data-act="${action.type} ${id}" aria-label="${label} S${id}" @click=${() => dispatch({ name: 'act', detail: action })}>${label}</button>`,
  );
  return html`<li class="buttons"><b>S${id}</b> <span class="quiet">${words.role[roleOf(server)]}</span> ${buttons}</li>`;
}
