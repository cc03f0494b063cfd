import { html, nothing, type TemplateResult } from 'lit';
import type { Action, ContrastEvent, ContrastServer } from '../../analysis/index.js';
import type { BaselineRun, BaselineSettings, QuorumDesign } from '../../engine/baseline-run.js';
import type { ContrastWords } from '../../i18n/en/contrast.js';
import type { Command } from '../../store/commands/commands.js';
import { failover, roleOf } from './labels.js';

/** What the panels of a baseline design are drawn from. */
export interface BaselineProps {
  words: ContrastWords;
  run: BaselineRun;
  /** The status leaves out the description of the design. */
  isBrief: boolean;
  dispatch(command: Command): void;
  /** Repeats the run with other settings, up to the time that is shown. */
  configure(change: BaselineSettings): void;
}

/** How many of the latest events are listed. */
const MAX_EVENTS = 60;

const input = (event: Event) => event.target as HTMLInputElement;

/** Says that the design is not Raft, and counts the anomalies so far. */
export function status({ words, run, isBrief }: BaselineProps): TemplateResult {
  const { design } = run;
  const view = run.view();
  const counter = (name: 'staleReads' | 'conflicts') =>
    html`<div class=${view[name] > 0 ? 'bad' : ''}><dt>${words[name]}</dt><dd data-count=${name}>${view[name]}</dd></div>`;
  const sizes =
    design.type === 'quorum' && `N=${design.n ?? view.servers.length} R=${design.r ?? 1} W=${design.w ?? 1}`;
  return html`
    <span class="modified">${(isBrief && sizes) || words.notRaft}</span>
    ${isBrief || design.type === 'raft' ? nothing : html`<p class="design">${words.about[design.type]}</p>`}
    <dl class="counters">${counter('staleReads')} ${design.type === 'quorum' ? counter('conflicts') : nothing}</dl>`;
}

/** The quorum sizes, the servers and the links, each with its actions. */
export function inspector(props: BaselineProps): TemplateResult {
  const { words, run, dispatch } = props;
  const { design } = run;
  const { servers } = run.view();
  const frame = run.frame();
  const pairs = servers.flatMap(({ id: a }) =>
    servers.slice(a).map(({ id: b }) => ({ a, b, isCut: frame.cut(a, b) || frame.cut(b, a) })),
  );
  const links = pairs.map(
    ({ a, b, isCut }) => html`
      <button type="button" class="small ${isCut ? 'cut' : ''}" data-act="link ${a} ${b}" aria-label=${words.link(a, b, isCut)} title=${words.link(a, b, isCut)}
        @click=${() => dispatch({ name: 'act', detail: { type: isCut ? 'mend' : 'cut', a, b } })}>S${a}–S${b}</button>`,
  );
  return html`
    ${design.type === 'quorum' ? quorums(props, design) : nothing}
    <section><h3>${words.servers}</h3><ul class="rows">${servers.map((server) => serverRow(props, server))}</ul></section>
    <section><h3>${words.links}</h3><div class="buttons">${links}</div></section>`;
}

/** The events up to the current step, the latest first. A click goes to an event's step. */
export function eventList({ words, run, dispatch }: BaselineProps): TemplateResult {
  const listed = run.facts().filter(({ id }) => id < run.view().events);
  if (listed.length === 0) return html`<p class="quiet">${words.noEvents}</p>`;
  const row = (event: ContrastEvent) => html`
    <li class=${event.name}><button type="button" class="plain" @click=${() => dispatch({ name: 'seekStep', detail: event.step })}><span class="quiet">${event.timeMs.toFixed(0)} ms</span> ${words.event(event)}</button></li>`;
  return html`<ol class="baseline-events" reversed>${listed.slice(-MAX_EVENTS).reverse().map(row)}</ol>`;
}

function quorums({ words, run, configure }: BaselineProps, design: QuorumDesign): TemplateResult {
  const view = run.view();
  const { n = view.servers.length, r = 1, w = 1, writeBack = false } = design;
  const change = (patch: Partial<QuorumDesign>) => {
    const next = { ...design, n, r, w, ...patch };
    // A quorum cannot be larger than the number of replicas.
    configure({ design: { ...next, r: Math.min(next.r, next.n), w: Math.min(next.w, next.n) } });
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

function serverRow({ words, run, dispatch }: BaselineProps, server: ContrastServer): TemplateResult {
  const { id, status } = server;
  const fault = (type: 'crash' | 'restart' | 'pause' | 'resume') => ({
    label: words[type],
    action: { type, server: id } as Action,
  });
  const offers = {
    up: [fault('crash'), fault('pause'), ...failover(server, run.design, words)],
    paused: [fault('crash'), fault('resume')],
    crashed: [fault('restart')],
  };
  const buttons = offers[status].map(
    ({ label, action }) =>
      html`<button type="button" class="small" data-act="${action.type} ${id}" aria-label="${label} S${id}" @click=${() => dispatch({ name: 'act', detail: action })}>${label}</button>`,
  );
  return html`<li class="buttons"><b>S${id}</b> <span class="quiet">${words.role[roleOf(server)]}</span> ${buttons}</li>`;
}
