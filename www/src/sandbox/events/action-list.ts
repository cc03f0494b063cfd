import { html, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { ref } from 'lit/directives/ref.js';
import { repeat } from 'lit/directives/repeat.js';
import type { EventView } from '../../analysis/index.js';
import type { BranchView, Cluster } from '../../engine.js';
import { stagingLabels } from '../../i18n/staging.js';
import { lastStepOf, type PostMove } from '../../moves/recorded-moves.js';
import { actionIcon } from '../../ui/action-icons.js';
import type { PanelContext } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';
import { ActionFeed, type ActionRow } from './action-feed.js';

/** How long one update may spend on sentences. */
const BUDGET_MS = { playing: 3, paused: 60 };

/** The actions of the whole branch and the places where other branches leave it, newest first. */
export class ActionList {
  readonly #context: PanelContext;
  #feed: ActionFeed | undefined;
  readonly #inView = new Set<Element>();
  readonly #observer = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) this.#inView[isIntersecting ? 'add' : 'delete'](target);
    this.#context.invalidate();
  });
  readonly #observe = (row?: Element): void => row && this.#observer.observe(row);

  constructor(context: PanelContext) {
    this.#context = context;
  }

  draw(run: Cluster): TemplateResult {
    const { store, t } = this.#context;
    if (this.#feed?.run !== run) this.#feed = new ActionFeed(run);
    this.#tellRowsInView(this.#feed);
    const { step } = run.frame().header;
    const rows = this.#feed.rows();
    const current = rows.find(({ move }) => move.step < step);
    const actions = rows.map((row) => {
      const at = row.move.step;
      const place = row === current ? 'chosen' : at >= step ? 'ahead' : '';
      return { key: at, at, item: guard([row, row.told, place], () => this.#actionRow(row, place)) };
    });
    // After a switch, the row that leads back has the same key, and so keeps the focus.
    const forks = forksOf(store.liveStore.branches.list(run)).map(([branch, at], i, all) => ({
      key: `${at} ${all.slice(0, i).filter(([, other]) => other === at).length}`,
      at,
      item: this.#branchRow(branch),
    }));
    const items = repeat(
      [...actions, ...forks].sort((a, b) => b.at - a.at),
      ({ key }) => key,
      ({ item }) => item,
    );
    return html`<p class="quiet" ?hidden=${rows.length > 0}>${t.noActions}</p>
      <ol class="rows" reversed data-seeks aria-label=${t.yourActions}>${items}</ol>`;
  }

  dispose(): void {
    this.#observer.disconnect();
  }

  #tellRowsInView(feed: ActionFeed): void {
    const { store, t, invalidate } = this.#context;
    const steps = new Set([...this.#inView].map((row) => Number(row.getAttribute('data-step'))));
    const rows = feed.rows().filter(({ move, told }) => steps.has(move.step) && !told?.isFinal);
    const deadline = performance.now() + BUDGET_MS[store.state.playing ? 'playing' : 'paused'];
    // The oldest text comes first, so that every row gets its turn while the run grows.
    for (const row of rows.sort((a, b) => (a.told?.step ?? 0) - (b.told?.step ?? 0))) {
      if (performance.now() < deadline) feed.tell(row, t);
      else invalidate();
    }
  }

  #actionRow({ move, told }: ActionRow, place: string): TemplateResult {
    const { t } = this.#context;
    const name = told?.move ?? this.#nameOf(move);
    const go = (command: 'seekStep' | 'rewind', step: number) => (event: Event) =>
      dispatch(event.currentTarget as Element, command, step);
    return html`
      <li class="row past-action ${place} ${told?.isProblem ? 'failed' : ''}" data-step=${move.step} aria-current=${place === 'chosen'} ${ref(this.#observe)}>
        <button type="button" class="plain" @click=${go('seekStep', lastStepOf(move))}><span><b>${name}</b>${` ${told?.result ?? ''}`}</span></button>
        <button type="button" class="small" data-shows-cluster title=${t.rewindToBefore(name)} aria-label=${t.rewindToBefore(name)} @click=${go('rewind', move.step)}>${t.rewind}</button>
      </li>`;
  }

  /** What a screen reader or the browser's search finds in a row that has not been in view. */
  #nameOf({ staging, actions: [data] }: PostMove): string {
    const { t } = this.#context;
    return staging
      ? stagingLabels(t).name(staging.move)
      : t.happened({ kind: 'acted', server: null, data } as EventView);
  }

  #branchRow({ id, name, endTimeMs }: BranchView): TemplateResult {
    const { root, t } = this.#context;
    return html`
      <li class="row other-branch">
        <button type="button" class="plain" @click=${() => dispatch(root, 'branch', id)}>${actionIcon('fork')}${t.branchLeaves(t.branchTitle(name), t.ms(endTimeMs))}</button>
      </li>`;
  }
}

/** The branches that leave the current one or its past, each with the last step that it shares. */
function forksOf(branches: BranchView[]): [BranchView, number][] {
  const forks: [BranchView, number][] = [];
  let [own, child, until] = [branches.find(({ current }) => current), -1, Number.POSITIVE_INFINITY];
  while (own) {
    const { id, parent, forkStep, headStep } = own;
    if (headStep > until) forks.push([own, until]);
    for (const one of branches)
      if (one.parent === id && one.id !== child && one.forkStep <= until) forks.push([one, one.forkStep]);
    [own, child, until] = [branches.find((one) => one.id === parent), id, Math.min(until, forkStep)];
  }
  // A branch may have no steps of its own.
  return forks.filter(([{ id, headStep }, at]) => headStep > at || branches.some(({ parent }) => parent === id));
}
