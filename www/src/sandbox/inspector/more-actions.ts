import { html, nothing, render } from 'lit';
import type { Action, Selection } from '../../analysis/index.js';
import type { PanelStrings } from '../../i18n/index.js';
import { PanelView } from '../../ui/view.js';

/** The number that an action takes. */
interface Parameter {
  initial: number;
  min: number;
  max: number;
  unit: '' | 'ms' | '%';
}

interface Choice {
  name: keyof PanelStrings['moreActions']['names'];
  parameter?: Parameter;
  action(value: number): Action;
}

const ms = (initial: number, max: number, min = 0): Parameter => ({ initial, min, max, unit: 'ms' });
const percent = (initial: number, max: number): Parameter => ({ initial, min: 0, max, unit: '%' });
const permille = (value: number): number => Math.round(value * 10);

const serverChoices = (server: number): Choice[] => [
  { name: 'snapshot', action: () => ({ type: 'snapshot', server }) },
  {
    name: 'snapshotKeeping',
    parameter: { initial: 2, min: 0, max: 1_000, unit: '' },
    action: (keep) => ({ type: 'snapshot', server, keep }),
  },
  { name: 'transfer', action: () => ({ type: 'transferLeadership', target: server }) },
  { name: 'addLearner', action: () => ({ type: 'changeMembership', addLearner: server }) },
  { name: 'addVoter', action: () => ({ type: 'changeMembership', addVoter: server }) },
  { name: 'demote', action: () => ({ type: 'changeMembership', demote: server }) },
  { name: 'remove', action: () => ({ type: 'changeMembership', remove: server }) },
  { name: 'cleanCrash', action: () => ({ type: 'crash', server, loseUnsynced: false }) },
  {
    name: 'tear',
    parameter: { initial: 1, min: 0, max: 1_000, unit: '' },
    action: (entries) => ({ type: 'tear', server, entries }),
  },
  {
    name: 'clockRate',
    parameter: percent(50, 400),
    action: (value) => ({ type: 'setClockRate', server, permille: permille(value) }),
  },
  { name: 'jumpClock', parameter: ms(1_000, 60_000, -60_000), action: (ms) => ({ type: 'jumpClock', server, ms }) },
  { name: 'diskLatency', parameter: ms(20, 10_000), action: (ms) => ({ type: 'setDiskLatency', server, ms }) },
  { name: 'unreliableFsync', action: () => ({ type: 'setDiskLies', server, on: true }) },
  { name: 'reliableFsync', action: () => ({ type: 'setDiskLies', server, on: false }) },
  { name: 'applyLatency', parameter: ms(20, 10_000), action: (ms) => ({ type: 'setApplyLatency', server, ms }) },
  { name: 'restoreLatency', parameter: ms(1_000, 10_000), action: (ms) => ({ type: 'setRestoreLatency', server, ms }) },
];

const linkChoices = (a: number, b: number): Choice[] => [
  { name: 'holdLink', action: () => ({ type: 'holdLink', a, b }) },
  { name: 'releaseLink', action: () => ({ type: 'releaseLink', a, b }) },
  { name: 'flap', parameter: ms(100, 10_000, 1), action: (ms) => ({ type: 'flap', a, b, upMs: ms, downMs: ms }) },
  {
    name: 'duplication',
    parameter: percent(20, 100),
    action: (value) => ({ type: 'setDuplication', a, b, permille: permille(value) }),
  },
];

/** The less common actions on the selected server or link. */
export class MoreActionsView extends PanelView {
  #selection: Selection | null = null;
  #chosen = 0;
  /** The text of the number field, once the user has typed into it. */
  #draft: string | null = null;

  update(selection: Selection | null): void {
    if (selection?.kind !== this.#selection?.kind) {
      this.#chosen = 0;
      this.#draft = null;
    }
    this.#selection = selection;
    const words = this.t.moreActions;
    const isNew = this.root.childElementCount === 0;
    const choices = this.#choices();
    const { parameter } = choices[this.#chosen] ?? {};
    render(
      choices.length === 0
        ? html`<p class="quiet">${words.nothing}</p>`
        : html`
            <form class="buttons" @submit=${this.#onSubmit}>
              <select name="action" aria-label=${words.action} @change=${this.#onChoice}>
                ${choices.map(({ name }, at) => html`<option value=${at} .selected=${at === this.#chosen}>${words.names[name]}</option>`)}
              </select>
              ${
                parameter
                  ? html`<label><input type="number" name="number" aria-label=${words.value} min=${parameter.min} max=${parameter.max} step=${parameter.unit === '%' ? 0.1 : 1} required
                      .value=${this.#draft ?? String(parameter.initial)} @input=${this.#onNumber} /> ${parameter.unit}</label>`
                  : nothing
              }
              <button type="submit" class="primary" data-do="apply-action">${words.apply}</button>
            </form>`,
      this.root,
    );
    // The form may open below the visible part of the panel.
    if (isNew) this.root.scrollIntoView({ block: 'nearest' });
  }

  #choices(): Choice[] {
    const selection = this.#selection;
    if (selection?.kind === 'server') return serverChoices(selection.id);
    return selection?.kind === 'link' ? linkChoices(selection.a, selection.b) : [];
  }

  readonly #onChoice = (event: Event): void => {
    this.#chosen = Number((event.target as HTMLSelectElement).value);
    this.#draft = null;
    this.update(this.#selection);
  };

  readonly #onNumber = (event: Event): void => {
    const input = event.target as HTMLInputElement;
    // A lone minus sign is not a number yet, and must not be erased.
    if (input.validity.badInput) return;
    this.#draft = input.value;
    this.update(this.#selection);
  };

  readonly #onSubmit = (event: Event): void => {
    event.preventDefault();
    const choice = this.#choices()[this.#chosen];
    if (choice) this.emit('act', choice.action(Number(this.#draft ?? choice.parameter?.initial)));
  };
}
