import { html, nothing, render, type TemplateResult } from 'lit';
import { can, type Run } from '../../engine/run.js';
import type { Strings } from '../../i18n/index.js';
import { lessonFor } from '../../store/sources/lessons.js';
import { layoutOf } from '../../store/tabs.js';
import type { PanelContext, RunPanel } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';
import { DebugAdvice } from './debug-advice.js';
import { narrationLine } from './narration.js';
import { StagingMoves } from './staging-moves.js';
import { StepLine } from './step-line.js';

/** So many captions may be the one with the most lines, depending on where the lines break. */
const LONGEST = 3;

/**
 * The text below the cluster. It is the first that applies: the step just taken, the caption, the result of an action, the
 * question or the first hint, and the latest important event. In a scenario, steps and events have a line of their own.
 */
export function mount(context: PanelContext<Strings>): RunPanel {
  const { store, t, root } = context;
  const steps = new StepLine(context);
  const moves = new StagingMoves(context);
  const debugging = new DebugAdvice(context);

  /** Room for these is kept free, so that nothing moves when a caption comes or goes. */
  function longestTexts(run: Run): string[] {
    const { question, script = [] } = store.summary.scenario;
    const captions = lessonFor(run)?.story.moments.map(({ text }) => text) ?? script.map(({ caption }) => caption);
    const texts = [question, ...captions].flatMap((text) => (text ? [t.words(text)] : []));
    return texts.toSorted((a, b) => b.length - a.length).slice(0, LONGEST);
  }

  /** A link or a reload opens a run where it was left, and Play only goes on from there. */
  function playFromStart(run: Run): TemplateResult | typeof nothing {
    if (!store.state.arrival.isReopened || run.frame().header.step === 0) return nothing;
    return html`<button type="button" class="small" @click=${() => dispatch(root, 'playFromStart', undefined)}>${t.toolbar.playFromStart}</button> `;
  }

  return {
    update(run) {
      const caption = store.playback?.caption;
      const reserved = longestTexts(run);
      const hasSteps = can(run, 'cluster') && layoutOf(store.state.tab) === 'sandbox';
      const hasOwnLine = reserved.length > 0;
      const isPastCaption = hasSteps && hasOwnLine && steps.isPastCaption(run);
      const offer = hasSteps ? html`${playFromStart(run)}${moves.offer(run)}` : nothing;
      const yieldsToStep = hasSteps && !hasOwnLine && !store.replay && steps.isStepped;
      const { advice, badge } = debugging.render(run);
      const hasAdvice = advice !== nothing;
      const tools = hasOwnLine ? nothing : html`${badge}${steps.debugButton(run)}`;
      const { line, isEmpty } = narrationLine(context, run, yieldsToStep, offer, tools);
      const step =
        hasSteps && (hasOwnLine || isEmpty || hasAdvice)
          ? html`<p class="step-line">${badge}${steps.render(run, hasAdvice)} ${isEmpty ? offer : nothing}</p>`
          : nothing;
      root.classList.toggle('has-step-line', hasSteps && hasOwnLine);
      root.classList.toggle('has-advice', hasAdvice);
      root.classList.toggle('step-first', isPastCaption);
      render(
        html`<div class="captions">
          ${reserved.map((text) => html`<p class="room" aria-hidden="true">${text}</p>`)}
          ${hasAdvice ? nothing : line} ${hasOwnLine ? nothing : step}
          ${caption && !hasAdvice ? html`<p class="caption" part="caption" data-label=${isPastCaption ? t.toolbar.earlier : nothing}>${t.words(caption)}</p>` : advice}
        </div>
        ${hasOwnLine ? step : nothing}`,
        root,
      );
    },
    commands: { stagingMove: (move) => moves.make(move) },
    dispose() {
      steps.dispose();
      moves.dispose();
      debugging.dispose();
    },
  };
}
