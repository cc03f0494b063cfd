// The views that only the learner's run has: the call of the shown step, and the console.

import { html, nothing, render } from 'lit';
import { languageIn, type Strings } from '../../../src/i18n/index.js';
import type { PanelContext, RunPanel } from '../../../src/ui/panel.js';
import { dispatch } from '../../../src/ui/view.js';
import type { StageSession } from './session.js';
import { WORDS } from './strings.js';

const MAX_LINES = 200;

/** Names the call of the shown step, with the start of what it printed, and offers to debug it. */
export function callLine({ root, t }: PanelContext<Strings>, session: StageSession): RunPanel {
  const words = WORDS[languageIn(t.tag)];
  return {
    update(run) {
      const { step } = run.frame().header;
      const call = session.callAt(step);
      const printed = session.shown.value?.logs.filter((line) => line.step === step && line.server === call?.server);
      render(
        html`
          ${call ? html`<span class="called">${t.serverName(call.server)} <code>${call.handler}</code></span>` : html`<span class="quiet">${words.noCall}</span>`}
          <samp>${printed?.map(({ text }) => text).join(' · ')}</samp>
          <button type="button" class="small" data-do="debug-call" ?hidden=${typeof session.shown.value?.source !== 'string'} ?disabled=${!call} @click=${() => call && session.debug(call)}>${words.debug}</button>
        `,
        root,
      );
    },
  };
}

/** What was printed up to the shown step. A click on a line shows the step that wrote it. */
export function consoleLines({ root, t }: PanelContext<Strings>, session: StageSession): RunPanel {
  const words = WORDS[languageIn(t.tag)];
  let shownCount = 0;
  return {
    update(run) {
      const { step: now } = run.frame().header;
      const lines = session.shown.value?.logs.filter(({ step }) => step <= now) ?? [];
      const row = ({ step, server, text }: (typeof lines)[number]) => html`
        <li class="row ${step === now ? 'chosen' : ''}">
          <button type="button" class="plain" data-step=${step} @click=${() => dispatch(root, 'seekStep', step)}>${words.step(step)}</button>
          <b>${t.serverName(server)}</b> <samp>${text}</samp>
        </li>`;
      render(
        html`
          ${lines.length === 0 ? html`<p class="quiet">${words.noOutput}</p>` : nothing}
          ${lines.length > MAX_LINES ? html`<p class="quiet">${words.earlierLines(lines.length - MAX_LINES)}</p>` : nothing}
          <ol class="rows">${lines.slice(-MAX_LINES).map(row)}</ol>
        `,
        root,
      );
      if (lines.length !== shownCount) root.parentElement?.scrollTo({ top: root.scrollHeight });
      shownCount = lines.length;
    },
  };
}
