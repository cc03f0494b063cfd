import { html, render } from 'lit';
import type { Mount } from '../../ui/panel.js';
import { isComposing } from '../../util/key-event.js';

/** Shows a text that could not be put on the clipboard, selected, so that the user can copy it. */
export const mount: Mount = ({ store, root, t, id }) => {
  let shown: string | null = null;
  let opener: HTMLElement | null = null;
  const close = () => {
    shown = null;
    store.set({ uncopied: null });
    store.say('');
    opener?.focus();
  };
  root.addEventListener('keydown', (event) => {
    if (isComposing(event) || event.key !== 'Escape') return;
    event.stopPropagation();
    close();
  });
  return {
    update() {
      if (store.state.uncopied === shown) return;
      shown = store.state.uncopied;
      opener = (root.getRootNode() as ShadowRoot).activeElement as HTMLElement | null;
      render(
        html`
          <header><label for="${id}-text">${t.share.copyByHand}</label><button type="button" class="small" @click=${close}>${t.closeSheet}</button></header>
          <textarea id="${id}-text" readonly rows="4" spellcheck="false" .value=${shown ?? ''}></textarea>`,
        root,
      );
      const field = root.querySelector('textarea');
      field?.focus();
      field?.select();
    },
  };
};
