import { html, render } from 'lit';
import type { Strings } from '../../i18n/index.js';
import type { Words } from '../../model/index.js';
import type { Panel, PanelContext } from '../../ui/panel.js';

/** The current caption of a figure. Before the first one it shows the scenario's question or title. */
export function mount({ store, t, root }: PanelContext<Strings>): Panel {
  const textOf = ({ caption }: { caption: Words | null }) => caption && t.words(caption);
  return {
    update({ experiment: { title, question } }) {
      const other = store.state.compared;
      const texts = [...new Set([textOf(store), other ? textOf(other) : null].filter((text) => text !== null))];
      render(
        texts.length > 0
          ? texts.map((text) => html`<p class="caption" part="caption" tabindex="-1">${text}</p>`)
          : html`<p class="caption opening" part="title">${t.words(question ?? title)}</p>`,
        root,
      );
    },
  };
}
