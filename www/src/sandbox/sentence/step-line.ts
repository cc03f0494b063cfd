import { effect, signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit';
import { eventsOfStep, isMoveNote, isVisibleStep } from '../../analysis/events/step-events.js';
import type { EventView } from '../../analysis/index.js';
import type { Run } from '../../engine/run.js';
import type { Strings } from '../../i18n/index.js';
import { newsFinder } from '../../moves/next-change/removed-campaigns.js';
import type { describeStep } from '../../narration/steps/describe-step.js';
import { continuesCaption } from '../../store/live/stepping.js';
import type { PanelContext } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';

const IMPORTANT: EventView['kind'][] = [
  'acted',
  'becomePreCandidate',
  'becomeCandidate',
  'becomeLeader',
  'entriesTruncated',
  'snapshotInstalled',
  'returned',
  'violated',
];

/** The sentence about one step, after a button that opens the step's rule. */
export class StepLine {
  readonly dispose: () => void;
  readonly #context: PanelContext<Strings>;
  readonly #describe = signal<typeof describeStep | undefined>(undefined);
  readonly #findNews = newsFinder(IMPORTANT);
  #last: { run: Run; position: string; text: string } | undefined;

  constructor(context: PanelContext<Strings>) {
    this.#context = context;
    // Uses an effect, which sees the pause and the step of one press separately. The panel's update would see them together.
    this.dispose = effect(() => void context.store.attempt(() => this.#follow()));
    void this.#load();
  }

  get isStepped(): boolean {
    return this.#context.store.state.arrival.isStepped;
  }

  /** Whether the user has stepped beyond the moment that the caption describes. */
  isPastCaption(run: Run): boolean {
    const { store } = this.#context;
    if (!this.isStepped || !store.playback?.caption) return false;
    const { step } = run.frame().header;
    return this.#textOf(run, step) !== '' && continuesCaption({ store, run }, step);
  }

  /** The step that the user has gone to or is debugging, or else that of the latest important event. */
  render(run: Run, isDebugged: boolean): TemplateResult {
    const { t } = this.#context;
    const { isStepped } = this;
    const step = this.#stepOf(run, isDebugged);
    const text = this.#textOf(run, step);
    return html`${this.debugButton(run, isDebugged)}<button type="button" class="small" title=${t.toolbar.stepHint} @click=${() => this.#openRule(run, step)}>${t.toolbar.step(step)}</button>
      <span aria-live=${isStepped ? 'polite' : 'off'}>${text}</span>`;
  }

  /** Debug this, for the step that `render` describes. If that one has no sentence, it is for the latest important event. */
  debugButton(run: Run, isDebugged = false): TemplateResult | typeof nothing {
    const { store, root, t } = this.#context;
    const now = run.frame().header.step;
    if (now === 0 || store.state.playing || !this.#describe.value || !store.surface.servesDebugEngine) return nothing;
    const debug = (): void => {
      const step = this.#stepOf(run, isDebugged);
      dispatch(root, 'debug', { step: (this.#textOf(run, step) ? step : this.#findNews(run)?.step) || now });
    };
    return html`<button type="button" class="small ghost debug-step" title=${t.toolbar.debugHint} @click=${debug}>${t.toolbar.debugThis}</button>`;
  }

  #stepOf(run: Run, isDebugged: boolean): number {
    const { store } = this.#context;
    const { step } = run.frame().header;
    if (isDebugged || (this.isStepped && !store.replay)) return step;
    // Only a user who goes to a step is told that it shows nothing, as when the timer of a spare fires. A step with a caption is kept too.
    return this.#findNews(run)?.step ?? (store.playback?.caption || isVisibleStep(run, step) ? step : 0);
  }

  async #load(): Promise<void> {
    // A failed download is ignored, because stepping works without its sentences.
    this.#describe.value = (
      await import('../../narration/steps/describe-step.js').catch(() => undefined)
    )?.describeStep;
  }

  #follow(): void {
    const { cluster, player, loader, state } = this.#context.store;
    if (!cluster) return;
    const { branch, step } = cluster.frame().header;
    const hit = loader.liveStore?.breakpoints.latest(cluster);
    state.arrival.follow({ branch, step }, player?.playing ?? false, hit?.step === step && hit.branch === branch);
  }

  #textOf(run: Run, step: number): string {
    const describe = this.#describe.value;
    if (!describe) return '';
    // A step that only carries the caption gets no sentence of its own.
    const isSilent = (): boolean => !isVisibleStep(run, step) && !eventsOfStep(run, step).some(isMoveNote);
    if (step > 0 && this.#context.store.playback?.caption && isSilent()) return '';
    const position = `${run.frame().header.branch} ${step}`;
    if (this.#last?.run !== run || this.#last.position !== position)
      this.#last = { run, position, text: describe(run, step, this.#context.t, true) };
    return this.#last.text;
  }

  #openRule(run: Run, step: number): void {
    const { store, root } = this.#context;
    dispatch(root, 'seekStep', step);
    // Unless an event of this step is selected, Algorithm prefers a caption's rule or an event selected earlier.
    const [event] = store.story || store.state.explained ? eventsOfStep(run, step) : [];
    if (event) store.set({ explained: [run.frame().header.branch, event.id] });
    dispatch(root, 'showPanel', 'algorithm');
  }
}
