import { html, render } from 'lit';
import type { Strings } from '../../i18n/index.js';
import type { Words } from '../../model/index.js';
import type { PanelContext, RunPanel } from '../../ui/panel.js';

/** The current caption of a figure. Before the first one it shows the scenario's title. */
export function mount({ store, t, root }: PanelContext<Strings>): RunPanel {
  const textOf = ({ caption }: { caption: Words | null }) => caption && t.words(caption);
  return {
    update({ experiment: { title } }) {
      const other = store.state.compared;
      const texts = [...new Set([textOf(store), other ? textOf(other) : null].filter((text) => text !== null))];
      render(
        html`
          <p class=${texts.length > 0 ? 'visually-hidden' : 'opening'} part="title">${t.words(title)}</p>
          ${texts.map((text) => html`<p class="caption ${texts.length > 1 ? 'half' : ''}" part="caption" tabindex="0">${text}</p>`)}
        `,
        root,
      );
    },
  };
}
