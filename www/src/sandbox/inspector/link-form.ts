import { html, nothing, render, type TemplateResult } from 'lit';
import { type Action, type Frame, isSpare } from '../../analysis/index.js';
import { type LinkQualities, type LinkQuality, NO_FACTS, qualityOf } from '../../analysis/ring-facts.js';
import type { PanelStrings } from '../../i18n/index.js';
import { onePress } from '../../ui/controls/double-click.js';
import { adopt } from '../../ui/sheet.js';
import { type PanelHost, PanelView } from '../../ui/view.js';
import css from './link-form.css?inline';

/** Which directions are meant, as seen from `a`. */
type Direction = 'both' | 'there' | 'back';

/** Longer than any election timeout: enough to make a link useless. */
const MAX_LATENCY_MS = 10_000;

export interface LinkFormState {
  frame: Frame;
  links: LinkQualities;
  a: number;
  b: number;
}

/** Edits a link in one or both directions: cut, latency and loss. */
export class LinkForm extends PanelView {
  #direction: Direction = 'both';
  #about = '';
  /** The link that is shown, and the one that the form itself has just selected. */
  #pair = '';
  #next = '';
  #links: LinkQualities = NO_FACTS.links;
  /** The text of the fields, which may be incomplete. */
  #draft = { min: '', max: '', loss: '' };

  constructor(host: PanelHost) {
    super(host);
    adopt(this.root, css);
  }

  /** `null`: no link is selected. */
  update(state: LinkFormState | null): void {
    render(state ? this.#template(state) : nothing, this.root);
  }

  #template(state: LinkFormState): TemplateResult {
    const { t } = this;
    const { frame, links, a, b } = state;
    this.#links = links;
    const pair = `${a} ${b}`;
    // A link that was selected outside the form starts with both directions.
    if (pair !== this.#pair && pair !== this.#next) this.#direction = 'both';
    this.#pair = pair;
    this.#next = '';
    const [from, to] = this.#direction === 'back' ? [b, a] : [a, b];
    const oneWay = this.#direction !== 'both';
    const about = `${a} ${b} ${this.#direction}`;
    this.#show(about, qualityOf(links, from, to));
    const ends = frame.servers.filter((one) => !isSpare(one) || one.id === a || one.id === b).map(({ id }) => id);
    const cut = oneWay ? frame.cut(from, to) : frame.cut(a, b) && frame.cut(b, a);
    const again = () => this.emit('select', { kind: 'link', a, b });
    return html`
      <form class="link-form" aria-label=${t.linkTitle(a, b)} @submit=${(event: Event) => this.#apply(event, from, to, oneWay)}>
        <span class="ends">
          <b aria-hidden="true">${t.cluster.linkForm}</b>
          ${end(t, 'from', t.cluster.linkFrom, ends, a, b, (id) => this.#join(id, b))}
          ${end(t, 'to', t.cluster.linkTo, ends, b, a, (id) => this.#join(a, id))}
          <select name="direction" aria-label=${t.cluster.direction} @change=${(event: Event) => {
            this.#direction = (event.target as HTMLSelectElement).value as Direction;
            again();
          }}>
            ${(['both', 'there', 'back'] as const).map(
              (way) =>
                html`<option value=${way} .selected=${way === this.#direction}>${this.#name(way, a, b)}</option>`,
            )}
          </select>
          <button type="button" class="small" data-act=${cut ? 'mend' : 'cut'}
            @click=${onePress(() => this.emit('act', { type: cut ? 'mend' : 'cut', a: from, b: to, oneWay }))}>${t.cluster.menu[cut ? 'reconnect' : 'cut']}</button>
        </span>
        <span class="values">
          <span>${t.cluster.latency}</span>
          ${this.#field('min', t.cluster.shortest, MAX_LATENCY_MS)} – ${this.#field('max', t.cluster.longest, MAX_LATENCY_MS)}
          <label>${t.cluster.loss} ${this.#field('loss', t.cluster.loss, 100, '0.1')}</label>
          <button class="small primary" data-do="apply">${t.cluster.apply}</button>
          <button type="button" class="small" data-do="usual" @click=${() => {
            this.#about = '';
            this.#set(from, to, oneWay, links.usual);
            this.#show(about, links.usual);
          }}>${t.cluster.asUsual}</button>
          <button type="button" class="small" data-do="closeLink" @click=${() => this.emit('select', { kind: 'server', id: a })}>${t.close}</button>
        </span>
      </form>
    `;
  }

  /** Returns whether the form is shown. */
  focus(): boolean {
    const field = this.root.querySelector<HTMLElement>('[name="to"]');
    field?.focus();
    return field !== null;
  }

  #name(way: Direction, a: number, b: number): string {
    if (way === 'both') return this.t.cluster.bothWays;
    return way === 'there' ? this.t.cluster.oneWay(a, b) : this.t.cluster.oneWay(b, a);
  }

  #field(name: 'min' | 'max' | 'loss', label: string, max: number, step = 'any'): TemplateResult {
    return html`<input type="number" name=${name} aria-label=${label} min="0" max=${max} step=${step} required inputmode="decimal" .value=${this.#draft[name]}
      @input=${(event: Event) => {
        const input = event.target as HTMLInputElement;
        // Incomplete input such as `0.` must not be erased.
        if (!input.validity.badInput) this.#draft[name] = input.value;
      }} />`;
  }

  /** The fields follow the link until the user writes into them. */
  #show(about: string, { latencyMs: [min, max], lossPermille }: LinkQuality): void {
    const now = `${about} ${min} ${max} ${lossPermille}`;
    if (now === this.#about) return;
    this.#about = now;
    this.#draft = { min: String(min), max: String(max), loss: String(lossPermille / 10) };
    // Sets the fields directly, because Lit knows only what it has written into them, and not what the user has typed.
    for (const [name, value] of Object.entries(this.#draft)) {
      const field = this.root.querySelector<HTMLInputElement>(`.link-form [name="${name}"]`);
      if (field) field.value = value;
    }
  }

  #join(a: number, b: number): void {
    if (a === b) return;
    const [low, high] = a < b ? [a, b] : [b, a];
    // Swapping the ends swaps the direction.
    if (a > b && this.#direction !== 'both') this.#direction = this.#direction === 'there' ? 'back' : 'there';
    this.#next = `${low} ${high}`;
    this.emit('select', { kind: 'link', a: low, b: high });
  }

  #apply(event: Event, from: number, to: number, oneWay: boolean): void {
    event.preventDefault();
    const low = Number(this.#draft.min);
    const high = Number(this.#draft.max);
    this.#set(from, to, oneWay, {
      latencyMs: [Math.min(low, high), Math.max(low, high)],
      lossPermille: Math.round(Number(this.#draft.loss) * 10),
    });
  }

  /** Dispatches only the settings that differ from the current ones. */
  #set(
    a: number,
    b: number,
    oneWay: boolean,
    { latencyMs: [minMs, maxMs], lossPermille: permille }: LinkQuality,
  ): void {
    const now = oneWay ? [this.#now(a, b)] : [this.#now(a, b), this.#now(b, a)];
    const actions: Action[] = [];
    if (now.some(({ latencyMs }) => latencyMs[0] !== minMs || latencyMs[1] !== maxMs)) {
      actions.push({ type: 'setLatency', a, b, minMs, maxMs, oneWay });
    }
    if (now.some(({ lossPermille }) => lossPermille !== permille)) {
      actions.push({ type: 'setLoss', a, b, permille, oneWay });
    }
    for (const action of actions) this.emit('act', action);
  }

  #now(from: number, to: number): LinkQuality {
    return qualityOf(this.#links, from, to);
  }
}

function end(
  t: PanelStrings,
  name: string,
  label: string,
  ids: readonly number[],
  chosen: number,
  other: number,
  onChoose: (id: number) => void,
): TemplateResult {
  return html`<label>${label} <select name=${name} @change=${(event: Event) => onChoose(Number((event.target as HTMLSelectElement).value))}>
    ${ids.filter((id) => id !== other).map((id) => html`<option value=${id} .selected=${id === chosen}>${t.serverName(id)}</option>`)}
  </select></label>`;
}
