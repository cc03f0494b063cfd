import { html, nothing, render } from 'lit';
import type { AuthorCommand } from '../../../store/commands/author-command.js';
import type { Mount } from '../../../ui/panel.js';
import { adopt } from '../../../ui/sheet.js';
import { dispatch } from '../../../ui/view.js';
import { isComposing } from '../../../util/key-event.js';
import css from './author.css?inline';
import { isBlank } from './draft.js';
import { Recorder } from './recorder.js';
import { captionFields, linesOf } from './steps.js';

/** Shows that a recording is running while the Author tab is closed, and lets the user caption and stop it. */
export const mount: Mount = async ({ root, store, t }) => {
  const words = await t.author();
  const recorder = new Recorder(store.liveStore.author);
  const command = (detail: AuthorCommand) => dispatch(root, 'author', detail);
  let knownMarks = 0;
  adopt(root, css);

  /** Enter and Escape leave a caption field, so that the shortcuts work again. */
  function onKey(event: KeyboardEvent): void {
    const leaves = event.key === 'Escape' || (event.key === 'Enter' && !event.shiftKey);
    if (!leaves || isComposing(event) || !(event.target instanceof HTMLTextAreaElement)) return;
    event.preventDefault();
    (event.currentTarget as HTMLElement).focus();
  }

  return {
    update(cluster) {
      const { rows } = recorder.look(cluster);
      const latest = recorder.latestCaption(cluster);
      render(
        html`<div class="recording-bar" role="group" aria-label=${words.recording} tabindex="-1" @keydown=${onKey}>
          <span class="author-live"><span class="record-mark" aria-hidden="true"></span> <b>${words.recording}</b> ${words.recorded(linesOf(rows))}</span>
          <span class="buttons">
            <button type="button" class="small" data-do="bar-caption" title=${words.captionHint} @click=${() => command({ do: 'captionHere' })}>+ ${words.addCaption} <kbd>A</kbd></button>
            <button type="button" class="small primary" data-do="bar-stop" title=${words.stopHint} @click=${() => command({ do: 'stop' })}><span class="stop-mark" aria-hidden="true"></span> ${words.stop} <kbd>R</kbd></button>
          </span>
          ${latest ? captionFields(latest.at, latest.caption, { words, command }) : nothing}
        </div>`,
        root,
      );
      const { length } = store.liveStore.author.marksOf(cluster);
      if (length > knownMarks && latest && isBlank(latest.caption)) root.querySelector('textarea')?.focus();
      knownMarks = length;
    },
  };
};
