import { html, nothing, render, type TemplateResult } from 'lit';
import type { ContrastWords } from '../../i18n/en-contrast.js';
import type { Action, ContrastEvent, ContrastServer, ContrastView, Design } from '../../model/index.js';
import { roleOf } from './stage.js';

export interface BoardState {
  view: ContrastView;
  design: Design;
  /** Whether more clients ask, all the time. */
  busy: boolean;
  /** Latest first. */
  events: readonly ContrastEvent[];
}

export type Quorums = Extract<Design, { type: 'quorum' }>;

/** What a user can ask for on the board. */
export interface BoardEvents {
  onAct: (action: Action) => void;
  onQuorums: (quorums: Quorums) => void;
  onBusy: (busy: boolean) => void;
  onMoment: (step: number) => void;
}

/** What can be done to servers of another design, and what came of it. */
export class ContrastBoard {
  readonly #root: HTMLElement;
  readonly #t: ContrastWords;
  readonly #events: BoardEvents;

  constructor(root: HTMLElement, t: ContrastWords, events: BoardEvents) {
    this.#root = root;
    this.#t = t;
    this.#events = events;
  }

  update({ view, design, busy, events }: BoardState): void {
    const { staleReads, conflicts, servers } = view;
    const t = this.#t;
    render(
      html`
        <dl class="tallies">
          <div class=${staleReads > 0 ? 'bad' : ''}><dt>${t.staleReads}</dt><dd data-tally="staleReads">${staleReads}</dd></div>
          ${design.type === 'quorum' ? html`<div class=${conflicts > 0 ? 'bad' : ''}><dt>${t.conflicts}</dt><dd data-tally="conflicts">${conflicts}</dd></div>` : nothing}
        </dl>
        ${design.type === 'quorum' ? this.#quorums(design, servers.length) : nothing}
        ${this.#client(servers, busy)}
        <section>
          <h3>${t.servers}</h3>
          <ul class="rows">${servers.map((server) => this.#server(server, design))}</ul>
        </section>
        <section>
          <h3>${t.links}</h3>
          <div class="buttons">${this.#links(view)}</div>
        </section>
        <section>
          <h3>${t.happened}</h3>
          ${events.length === 0 ? html`<p class="quiet">${t.quiet}</p>` : nothing}
          <ol class="happened" reversed>
            ${events.map((event) => html`<li class=${event.name}><button type="button" class="plain" @click=${() => this.#events.onMoment(event.step)}><span class="quiet">${event.timeMs.toFixed(0)} ms</span> ${t.event(event)}</button></li>`)}
          </ol>
        </section>
      `,
      this.#root,
    );
  }

  /** Sliders for N, R and W; the run begins anew with each, and goes to the moment that was shown. */
  #quorums(design: Quorums, servers: number): TemplateResult {
    const t = this.#t;
    const { n = servers, r = 1, w = 1, writeBack = false } = design;
    const slider = (name: 'n' | 'r' | 'w', label: string, value: number, max: number) => html`
      <label><span>${label}</span>
        <input type="range" min="1" max=${max} .value=${String(value)} data-quorum=${name} @change=${(event: Event) => {
          const chosen = Number((event.target as HTMLInputElement).value);
          const next = { ...design, n, r, w, [name]: chosen };
          // A quorum has no more servers than there are copies.
          this.#events.onQuorums({ ...next, r: Math.min(next.r, next.n), w: Math.min(next.w, next.n) });
        }} />
        <output>${value}</output></label>`;
    return html`
      <fieldset class="quorums">
        <legend>${t.dials}</legend>
        ${slider('n', t.copies, n, servers)} ${slider('r', t.reads, r, n)} ${slider('w', t.writes, w, n)}
        <label class="check"><input type="checkbox" data-quorum="writeBack" .checked=${writeBack}
          @change=${(event: Event) => this.#events.onQuorums({ ...design, writeBack: (event.target as HTMLInputElement).checked })} /> ${t.writeBack}</label>
        <p class="overlap ${r + w > n ? 'safe' : 'bad'}">${t.overlap(n, r, w)}</p>
      </fieldset>`;
  }

  #client(servers: readonly ContrastServer[], busy: boolean): TemplateResult {
    const t = this.#t;
    const submit = (event: SubmitEvent) => {
      event.preventDefault();
      const said = new FormData(event.target as HTMLFormElement);
      const text = (name: string) => String(said.get(name) ?? '');
      const server = Number(text('server'));
      const asked = { client: text('client'), key: text('key'), ...(server > 0 && { server }) };
      const [value, expected] = [text('value'), text('expected')];
      const commands: Record<string, () => Action> = {
        read: () => ({ type: 'clientRead', ...asked }),
        append: () => ({ type: 'clientAppend', value, ...asked }),
        delete: () => ({ type: 'clientDelete', ...asked }),
        write: () =>
          expected === '' ? { type: 'clientWrite', value, ...asked } : { type: 'clientCas', expected, value, ...asked },
      };
      const command = commands[(event.submitter as HTMLButtonElement | null)?.value ?? 'write'];
      if (command) this.#events.onAct(command());
    };
    return html`
      <form class="contrast-client" aria-label=${t.clients} @submit=${submit}>
        <label><span>${t.client}</span><input name="client" value="me" required size="4" maxlength="20" /></label>
        <label><span>${t.key}</span><input name="key" value="x" required size="3" maxlength="20" /></label>
        <label><span>${t.value}</span><input name="value" value="9" size="4" maxlength="40" /></label>
        <label title=${t.expectedHint}><span>${t.expected}</span><input name="expected" size="4" maxlength="40" /></label>
        <label><span>${t.asks}</span><select name="server"><option value="0">${t.anyone}</option>${servers.map(({ id }) => html`<option value=${id}>S${id}</option>`)}</select></label>
        <div class="buttons"><button value="write" class="primary">${t.write}</button><button value="append">${t.append}</button><button value="delete">${t.delete}</button><button value="read">${t.read}</button></div>
      </form>
        <label class="check"><input type="checkbox" data-do="busy" .checked=${busy} @change=${(event: Event) => this.#events.onBusy((event.target as HTMLInputElement).checked)} /> ${t.busy}</label>`;
  }

  #server(server: ContrastServer, design: Design): TemplateResult {
    const t = this.#t;
    const { id, status, isPrimary } = server;
    const button = (words: string, action: Action) =>
      html`<button type="button" class="small" data-act="${action.type} ${id}" aria-label=${t.act(words, id)} @click=${() => this.#events.onAct(action)}>${words}</button>`;
    const isUp = status === 'up';
    return html`<li class="buttons"><b>S${id}</b> <span class="quiet">${t.role[roleOf(server)]}</span>
      ${status === 'crashed' ? button(t.restart, { type: 'restart', server: id }) : button(t.crash, { type: 'crash', server: id })}
      ${status === 'paused' ? button(t.resume, { type: 'resume', server: id }) : nothing}
      ${isUp ? button(t.pause, { type: 'pause', server: id }) : nothing}
      ${isUp && design.type === 'asyncPrimary' ? (isPrimary ? button(t.copy, { type: 'heartbeat', server: id }) : button(t.promote, { type: 'timeout', server: id })) : nothing}
    </li>`;
  }

  #links({ servers, cut }: ContrastView): TemplateResult[] {
    return servers.flatMap(({ id: a }) =>
      servers
        .filter(({ id }) => id > a)
        .map(({ id: b }) => {
          const whole = !cut.some(([from, to]) => (from === a && to === b) || (from === b && to === a));
          const action: Action = { type: whole ? 'cut' : 'mend', a, b };
          return html`<button type="button" class="small link-switch" data-act="link ${a} ${b}" aria-pressed=${whole} aria-label=${this.#t.link(a, b, whole)} title=${this.#t.link(a, b, whole)}
            @click=${() => this.#events.onAct(action)}>S${a} ${whole ? '—' : '✕'} S${b}</button>`;
        }),
    );
  }
}
