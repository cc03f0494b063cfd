import { html, nothing, render, type TemplateResult } from 'lit';
import type { Run } from '../../engine/run.js';
import { type CoreStrings, languageIn } from '../../i18n/index.js';
import { type DrawingName, type Pointer, targetsOf } from '../../scenario/presentation/highlight.js';
import { errorText, loadModule } from '../../store/failure.js';
import type { PanelContext, RunPanel } from '../../ui/panel.js';
import { adopt } from '../../ui/sheet.js';
import { dispatch } from '../../ui/view.js';
import { ANYWHERE, type DrawingKind, type Drawn, type Focus } from './drawing.js';
import css from './drawings.css?inline';
import { fitDrawing } from './fit.js';
import { DRAWINGS } from './registry.js';

interface Shown extends Drawn {
  name: DrawingName;
  isSelected: boolean;
}

/** Returns what is shown in place of a drawing's card. */
export type Wrap = (card: TemplateResult, shown: Shown) => TemplateResult;

/** Draws the reason that a selection or a highlight points at. */
export function mount(
  { store, t, root, invalidate }: PanelContext<CoreStrings>,
  wrap: Wrap = (card) => card,
): RunPanel {
  const { hasFullViews, hasInspector, shrinksDrawings } = store.surface;
  const context = { t, language: languageIn(t.tag), namesEntries: hasFullViews };
  /** `null`: it has not arrived. */
  const drawings = new Map<DrawingName, DrawingKind | null>();
  const downloads: Promise<void>[] = [];
  /** The text of the drawing that was last fitted into its room. */
  let fitted = '';
  const observer = new ResizeObserver(() => {
    fitted = '';
    invalidate();
  });
  adopt(root, css);
  // The neighbor needs more room when a server joins the logs.
  for (const box of [root.parentElement, !hasFullViews && root.previousElementSibling]) if (box) observer.observe(box);

  async function download(name: DrawingName): Promise<void> {
    drawings.set(name, null);
    try {
      const { drawing } = await loadModule(DRAWINGS[name]());
      drawings.set(name, drawing);
      invalidate();
    } catch (error) {
      store.say(errorText(error, t), true);
    }
  }

  function drawingOf(name: DrawingName): DrawingKind | null {
    if (!drawings.has(name)) downloads.push(download(name));
    return drawings.get(name) ?? null;
  }

  function focusOf(run: Run): Focus | null {
    const { focus } = store.state;
    if (!hasInspector) return null;
    if (focus?.kind !== 'event') return focus;
    const [event] = focus.branch === run.frame().header.branch ? run.events({ since: focus.id, limit: 1 }) : [];
    return event ? { kind: 'event', event } : null;
  }

  function choose(run: Run): Shown | null {
    const isAsking = store.state.lessonPage === 'question';
    const show = (name: DrawingName, at: Partial<Pointer> | null | undefined, isSelected: boolean) => {
      const drawing = drawingOf(name);
      const facts = drawing && at ? drawing.facts(run, { ...ANYWHERE, ...at }) : null;
      return drawing && facts !== null ? { ...drawing.view(facts, { ...context, isAsking }), name, isSelected } : null;
    };
    const focus = focusOf(run);
    for (const name of Object.keys(DRAWINGS) as DrawingName[]) {
      const shown = focus && show(name, drawingOf(name)?.pointer?.(run, focus), true);
      if (shown) return shown;
    }
    for (const target of targetsOf(store.state.highlight, 'drawing').reverse()) {
      const shown = show(target.name, target, false);
      if (shown) return shown;
    }
    return null;
  }

  const card = ({ name, title, text, body, isSelected }: Shown) => html`
    <div class="drawing" data-name=${name}>
      <div class="drawing-content" role="img" aria-label="${title}. ${text}">
        <p class="drawing-title">${title}</p>
        <div class="drawing-body">${body}</div>
      </div>
      ${isSelected ? html`<button type="button" class="drawing-close" aria-label=${t.close} title=${t.close} @click=${() => dispatch(root, 'focus', null)}>×</button>` : nothing}
    </div>`;

  function update(run: Run): void {
    const shown = choose(run);
    // Not when the drawing arrives: by then the view may have left the page.
    const styles = shown && drawings.get(shown.name)?.styles;
    if (styles && root.isConnected) adopt(root, styles);
    render(shown ? wrap(card(shown), shown) : nothing, root);
    const text = shown?.text ?? '';
    if (text !== fitted) fitDrawing(root, shrinksDrawings);
    fitted = text;
  }

  return {
    update,
    async figure() {
      if (root.hidden || !store.run) return undefined;
      choose(store.run);
      await Promise.all(downloads);
      if (store.run) update(store.run);
      return root.firstElementChild ?? undefined;
    },
    dispose: () => observer.disconnect(),
  };
}
