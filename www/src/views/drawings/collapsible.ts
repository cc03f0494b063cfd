import { html } from 'lit';
import type { Strings } from '../../i18n/index.js';
import { isInSandbox } from '../../store/queries/sandbox.js';
import type { PanelContext } from '../../ui/panel.js';
import type { Wrap } from './panel.js';

/**
 * A drawing that comes with a selected server or message may start collapsed, because Inspect leaves
 * it no room. That of an entry or an event is what the user asked for.
 */
export const collapsible =
  ({ store, root }: PanelContext<Strings>): Wrap =>
  (card, { title, isSelected }) => {
    const kind = store.state.focus?.kind;
    const isAutomatic = isSelected && (kind === 'server' || kind === 'message') && isInSandbox(store);
    root.classList.toggle('collapsible', isAutomatic);
    if (!isAutomatic) root.classList.remove('is-open');
    return isAutomatic ? html`<details @toggle=${reveal}><summary>${title}</summary>${card}</details>` : card;
  };

function reveal({ target }: Event): void {
  if (!(target instanceof HTMLDetailsElement)) return;
  target.closest('.drawing-slot')?.classList.toggle('is-open', target.open);
  if (target.open) target.scrollIntoView({ block: 'nearest' });
}
