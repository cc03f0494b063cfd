import { html, render } from 'lit';
import type { Selection } from '../../analysis/index.js';
import { linkOf } from '../../store/selection.js';
import type { RunMount } from '../../ui/panel.js';
import { adopt } from '../../ui/sheet.js';
import css from './inspector.css?inline';
import { InspectorView } from './inspector.js';
import { LinkForm } from './link-form.js';
import { MessageListView } from './message-list.js';
import { MoreActionsView } from './more-actions.js';

/** The selected server, message or link, and the messages in flight. */
export const mount: RunMount = ({ store, root, t, id, invalidate }) => {
  adopt(root, css);
  render(
    html`<div class="inspector"></div>
      <div class="link-slot"></div>
      <details class="more-actions" @toggle=${invalidate}><summary>${t.moreActionsTitle}</summary><div></div></details>
      <details class="messages" @toggle=${invalidate}><summary>${t.panels.messages}</summary><div></div></details>`,
    root,
  );
  const host = (name: string, selector: string) => ({
    t,
    id: `${id}-${name}`,
    root: root.querySelector(selector) as HTMLElement,
  });
  const isOpen = (selector: string) => root.querySelector(`${selector}[open]`) !== null;
  const inspector = new InspectorView(host('details', '.inspector'));
  const link = new LinkForm(host('link', '.link-slot'));
  const actions = new MoreActionsView(host('actions', '.more-actions > div'));
  const messages = new MessageListView(host('messages', '.messages > div'));
  const list = root.querySelector('.messages') as HTMLDetailsElement;
  /** The list of messages comes first for as long as this stays selected. */
  let selectedAtListing: Selection | null | undefined;
  let lastSelection = store.state.selection;
  let focusesLink = false;
  return {
    update(run) {
      const { selection } = store.state;
      if (selection !== selectedAtListing) root.classList.remove('messages-first');
      // Closes the list, which would push the state of a newly selected server out of view.
      if (selection !== lastSelection && selection?.kind === 'server') list.open = false;
      lastSelection = selection;
      root.classList.toggle('inspects-server', selection?.kind === 'server');
      const frame = run.frame();
      inspector.update({
        run,
        frame,
        selection,
        server: selection?.kind === 'server' ? run.inspect(selection.id) : null,
        message: selection?.kind === 'message' ? (run.messages().find(({ id }) => id === selection.id) ?? null) : null,
      });
      link.update(selection?.kind === 'link' ? { frame, links: store.summary.facts.links, ...selection } : null);
      if (focusesLink) link.focus();
      focusesLink = false;
      if (isOpen('.more-actions')) actions.update(run, selection);
      if (isOpen('.messages')) messages.update({ messages: run.messages({ payloads: false }), selection });
    },
    commands: {
      listMessages() {
        selectedAtListing = store.state.selection;
        lastSelection = selectedAtListing;
        store.player?.pause();
        root.classList.add('messages-first');
        list.open = true;
        list.querySelector('summary')?.focus({ preventScroll: true });
      },
      editLink(ends) {
        store.set({ selection: linkOf(ends) });
        store.showTab('inspect');
        focusesLink = true;
      },
    },
  };
};
