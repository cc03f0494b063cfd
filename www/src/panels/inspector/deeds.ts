import { html, nothing, render } from 'lit';
import type { Action, Selection } from '../../model/index.js';
import { PanelView } from '../../ui/view.js';

/** A deed that may take a number: what it usually is, and the most that makes sense. */
interface Deed {
  number?: { usual: number; least: number; most: number; unit: string };
  make: (number: number) => Action;
}

const ms = (usual: number, most: number, least = 0) => ({ usual, least, most, unit: 'ms' });
const permille = (usual: number, most: number) => ({ usual, least: 0, most, unit: '‰' });

/** What can happen to a server besides the usual. */
const atServer = (server: number): Deed[] => [
  { make: () => ({ type: 'crash', server, loseUnsynced: false }) },
  { number: { usual: 1, least: 0, most: 1_000, unit: '' }, make: (entries) => ({ type: 'tear', server, entries }) },
  { make: () => ({ type: 'snapshot', server }) },
  { make: () => ({ type: 'transferLeadership', target: server }) },
  { make: () => ({ type: 'changeMembership', remove: server }) },
  { make: () => ({ type: 'changeMembership', addLearner: server }) },
  { make: () => ({ type: 'changeMembership', addVoter: server }) },
  { make: () => ({ type: 'changeMembership', demote: server }) },
  { number: permille(500, 4_000), make: (permille) => ({ type: 'setClockRate', server, permille }) },
  { number: ms(1_000, 60_000, -60_000), make: (ms) => ({ type: 'jumpClock', server, ms }) },
  { number: ms(20, 10_000), make: (ms) => ({ type: 'setDiskLatency', server, ms }) },
  { make: () => ({ type: 'setDiskLies', server, on: true }) },
  { make: () => ({ type: 'setDiskLies', server, on: false }) },
  { number: ms(20, 10_000), make: (ms) => ({ type: 'setApplyLatency', server, ms }) },
];

/** What can happen to a link besides being cut, slow or lossy. */
const onLink = (a: number, b: number): Deed[] => [
  { make: () => ({ type: 'holdLink', a, b }) },
  { make: () => ({ type: 'releaseLink', a, b }) },
  { number: ms(100, 10_000, 1), make: (ms) => ({ type: 'flap', a, b, upMs: ms, downMs: ms }) },
  { number: permille(200, 1_000), make: (permille) => ({ type: 'setDuplication', a, b, permille }) },
];

/** Everything else that can be done to what is selected, each in a sentence. */
export class DeedsView extends PanelView {
  #selection: Selection | null = null;
  #chosen = 0;
  /** What the field says, as soon as the user has written into it. */
  #draft: string | null = null;

  update(selection: Selection | null): void {
    if (selection?.kind !== this.#selection?.kind) [this.#chosen, this.#draft] = [0, null];
    this.#selection = selection;
    const { t } = this;
    const isNew = this.root.childElementCount === 0;
    const deeds = this.#deeds();
    const { number } = deeds[this.#chosen] ?? {};
    render(
      deeds.length === 0
        ? html`<p class="quiet">${t.deeds.nothing}</p>`
        : html`
            <form class="buttons" @submit=${this.#onSubmit}>
              <select name="deed" aria-label=${t.deeds.what} @change=${this.#onChoice}>
                ${deeds.map((deed, at) => html`<option value=${at} .selected=${at === this.#chosen}>${this.#sentence(deed, at)}</option>`)}
              </select>
              ${
                number
                  ? html`<label><input type="number" name="number" aria-label=${t.deeds.number} min=${number.least} max=${number.most} step="1" required
                      .value=${this.#draft ?? String(number.usual)} @input=${this.#onNumber} /> ${number.unit}</label>`
                  : nothing
              }
              <button type="submit" class="small primary" data-do="deed">${t.deeds.go}</button>
            </form>`,
      this.root,
    );
    // It comes after it was asked for, below what can be seen of the panel.
    if (isNew) this.root.scrollIntoView({ block: 'nearest' });
  }

  #deeds(): Deed[] {
    const selection = this.#selection;
    if (selection?.kind === 'server') return atServer(selection.id);
    return selection?.kind === 'link' ? onLink(selection.a, selection.b) : [];
  }

  #action(deed: Deed, at: number): Action {
    const draft = at === this.#chosen ? this.#draft : null;
    return deed.make(Number(draft ?? deed.number?.usual));
  }

  #sentence(deed: Deed, at: number): string {
    return this.t.happened({ kind: 'acted', data: this.#action(deed, at), server: null });
  }

  readonly #onChoice = (event: Event): void => {
    [this.#chosen, this.#draft] = [Number((event.target as HTMLSelectElement).value), null];
    this.update(this.#selection);
  };

  readonly #onNumber = (event: Event): void => {
    const input = event.target as HTMLInputElement;
    // A minus alone is no number yet, and is not to be taken away.
    if (input.validity.badInput) return;
    this.#draft = input.value;
    this.update(this.#selection);
  };

  readonly #onSubmit = (event: Event): void => {
    event.preventDefault();
    const deed = this.#deeds()[this.#chosen];
    if (deed) this.emit('act', this.#action(deed, this.#chosen));
  };
}
