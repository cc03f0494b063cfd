import { html, nothing, render, type TemplateResult } from 'lit';
import { can, type Run } from '../engine/run.js';
import type { CoreStrings } from '../i18n/index.js';
import type { ComingLine, ReachedLine } from '../scenario/presentation/caption-view.js';
import { showsTitle } from '../scenario/presentation/figure.js';
import { spokenNotes } from '../scenario/presentation/notes.js';
import { momentAt } from '../scenario/presentation/story.js';
import { isDefaultTitle } from '../scenario/presentation/title.js';
import { readCaptionView } from '../ui/controls/caption-view.js';
import { directionOf, resolvedDirectionOf } from '../ui/graphics/direction.js';
import type { PanelContext, RunPanel } from '../ui/panel.js';
import { comingText, placeDots } from './coming-text.js';
import { followPointer, withMentions, withWholeEntries } from './mentions.js';

/**
 * The current caption of a figure, drawn into `target`. Before the first one it shows the author's title, unless that has
 * a line of its own. `captionView` decides which captions are shown, and how.
 * A caption is announced with its notes once, on arrival, and again after `forget`.
 */
export function mount(context: PanelContext<CoreStrings>, target = context.root): RunPanel & { forget(): void } {
  const { store, t, root } = context;
  const main = store.surface.explainsOnPointing ? root.closest<HTMLElement>('.main') : null;
  if (main) followPointer(main);
  let announced = '';

  function announce(run: Run, caption: string): void {
    if (!caption || !store.state.isUsed || store.playback?.isPlayingTo) return;
    const number = store.story && momentAt(store.story, run.frame().header)?.number;
    const text = number ? t.figure.saysCaption(number, store.story?.stops.at(-1)?.number ?? 0, caption) : caption;
    if (text !== announced) store.host.announce('caption', text);
    announced = text;
  }

  // Both kinds of caption use this template, so that the element keeps its focus and its scroll position on arrival.
  const line = (classes: string, dir: string, label: unknown, content: unknown): TemplateResult =>
    html`${label}
      <p class="caption ${classes}" part="caption" dir=${dir} tabindex="0">${content}</p>`;

  function reachedLine(run: Run, { text, look }: ReachedLine, size: string): TemplateResult {
    // In compared runs, one server can have two roles.
    const marksNames = main && !store.state.compared && look === 'current' && can(run, 'raft');
    const parts = marksNames ? withMentions(text, run, t) : withWholeEntries(text);
    const label = look === 'earlier' ? html`<span class="earlier">${t.figure.earlier}</span>` : nothing;
    // One element keeps the text together if the page makes the caption a flex or grid container.
    const content = look === 'blank' ? '' : html`<span>${parts}</span>`;
    return line(`${size} ${look === 'current' ? '' : 'outdated'}`, directionOf(text), label, content);
  }

  function comingLine({ text, covers }: ComingLine, size: string, isFirst: boolean): TemplateResult {
    const label = html`${covers.some(({ look }) => look === 'earlier') ? html`<span class="visually-hidden">${t.figure.earlier}</span>` : nothing}
      ${isFirst && !store.state.playing ? html`<span class="coming-label" part="coming" aria-hidden="true">${t.figure.coming}</span>` : nothing}`;
    const content = html`<span class="visually-hidden">${covers.map((one) => one.text).join(' ')}</span>${comingText(text)}`;
    return line(`${size} coming`, resolvedDirectionOf(text), label, content);
  }

  return {
    forget: () => (announced = ''),
    update(run) {
      const { title } = run.experiment;
      const { lines, spoken, highlight } = readCaptionView(store);
      announce(run, spoken && [spoken, spokenNotes(highlight, t.serverName).join('; ')].filter(Boolean).join(' '));
      const size = lines.length > 1 ? 'half' : '';
      const opens = lines.length === 0 && !isDefaultTitle(title);
      render(
        html`
          ${showsTitle(store.host.markup.figure()) ? nothing : html`<p class=${opens ? 'opening' : 'visually-hidden'} part="title" aria-hidden="true" dir=${directionOf(t.words(title))}>${t.words(title)}</p>`}
          ${lines.map((one, i) => (one.look === 'coming' ? comingLine(one, size, i === 0) : reachedLine(run, one, size)))}
        `,
        target,
      );
      placeDots(target);
    },
  };
}
