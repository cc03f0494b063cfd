import { html, nothing, render, svg, type TemplateResult } from 'lit';
import { type Frame, termTint } from '../../analysis/index.js';
import { type LinkQuality, type Quorums, sharedBy } from '../../analysis/ring-facts.js';
import { KEYS, keyItem } from '../../ui/log-keys.js';
import { View } from '../../ui/view.js';
import { bodyPath, cross, SIGNS, tick } from './marks/message-mark.js';
import { BADGES } from './marks/server-mark.js';

export interface LegendState {
  frame: Frame;
  playing: boolean;
  /** Whether there are buttons and notes beside the legend. */
  hasTools: boolean;
  isFreePlay: boolean;
  /** Whether "Why is nothing happening?" is shown. */
  offersWhy: boolean;
  /** `null` unless quorums are shown. */
  quorums: Quorums | null;
  /** The quality of all links, if it has been changed. */
  network: LinkQuality | null;
}

/** The bottom edge of the view: the legend, notes on quorums and links, and the button that asks for an explanation. */
export class LegendView extends View {
  /** The counter's name for screen readers. A change with every message would make them drop other news. */
  #spokenCount = '';
  readonly #count = new Text();

  update({ frame, playing, hasTools, isFreePlay, offersWhy, quorums, network }: LegendState): void {
    const { t } = this;
    const count = t.toolbar.inFlight(frame.header.messages);
    if (!this.#spokenCount || !playing || this.focused?.matches('.in-flight')) this.#spokenCount = count;
    this.drawCount(frame);
    const term = Math.max(1, ...frame.servers.map(({ lastTerm }) => lastTerm));
    const append = (emphasis: string) => (isFreePlay ? `append ${emphasis}` : 'append');
    render(
      html`<details class="ring-legend" @toggle=${markOpen}>
          <summary class="button ghost small">${t.legendTitle}</summary>
          <ul class="legend-list" tabindex=${hasTools ? 0 : nothing} aria-label=${t.legendTitle}>
            ${item('vote', 'diamond', 'M-3.2 -1.8L0 3.4L3.2 -1.8', t.legend.requestVote)}
            ${item('prevote', 'diamond', '', t.legend.preVote)} ${item(append(`cell ${termTint(term)}`), 'box', '', t.legend.appendEntries)}
            ${item(append('routine'), 'heart', '', t.legend.heartbeat)} ${item('append', 'reply', tick(3.4), t.legend.yes)}
            ${isFreePlay ? item('append routine', 'reply', tick(3.4), t.legend.routine) : nothing}
            ${item(append('refusal'), 'reply', cross(2.9), t.legend.no)}
            ${item('append', 'box', SIGNS.snapshot(8), t.legend.installSnapshot)}
            ${item('vote', 'box', SIGNS.now(8), t.legend.timeoutNow)}
            ${item('append', 'box', SIGNS.question(8), t.legend.readIndex)}
            <li class="legend-note">${t.cluster.legendNote}</li>
            ${KEYS.map((key) => html`<li class="legend-log">${keyItem(key, t, term)}</li>`)}
            <li class="legend-note">${t.cluster.logsNote}</li>
          </ul>
        </details>
        ${
          hasTools
            ? html`<button type="button" class="ghost small" data-do="quorums" aria-pressed=${quorums !== null} aria-keyshortcuts="Q" title="${t.cluster.quorumsHint} (Q)"
          @click=${() => this.emit('quorums', quorums === null)}>${t.cluster.quorums}</button>
        <ul class="decided">
          ${quorums ? this.#quorums(quorums) : nothing}
          ${network ? html`<li class="all-links">${t.cluster.allLinks(t.cluster.linkQuality(network))}</li>` : nothing}
        </ul>
        <button type="button" class="ghost small in-flight" title=${t.toolbar.inFlightHint} aria-label=${this.#spokenCount} @click=${() => this.#listMessages()}><span aria-hidden="true">${this.#count}</span></button>
        <button type="button" class="ghost small ask-why" ?data-idle=${!offersWhy} @click=${() => this.emit('why', null)}>${t.stallTitle}</button>`
            : nothing
        }`,
      this.root,
    );
  }

  /** Call it in every frame, so that at any speed the count is that of the messages on the ring. */
  drawCount({ header }: Frame): void {
    const count = this.t.toolbar.inFlight(header.messages);
    if (this.#count.data !== count) this.#count.data = count;
  }

  close(): void {
    const details = this.root.querySelector('details');
    if (!details?.open) return;
    if (details.contains(this.focused)) details.querySelector('summary')?.focus();
    details.open = false;
  }

  #listMessages(): void {
    this.emit('showPanel', 'inspect');
    this.emit('listMessages');
  }

  #quorums(quorums: Quorums): TemplateResult {
    const words = this.t.cluster;
    const { election, commit } = quorums;
    const shared = sharedBy(quorums);
    return html`${election ? badge('elected', BADGES.elected, words.electedBy(election)) : html`<li>${words.nothingDecided}</li>`}
      ${commit ? badge('commits', BADGES.commits, words.committedBy(commit)) : nothing}
      ${election && commit ? badge(shared.length > 0 ? 'star' : 'none', BADGES.star, words.shared(shared)) : nothing}`;
  }
}

function badge(look: string, path: string, label: string): TemplateResult {
  return html`<li class=${look}>
    <svg viewBox="-8 -8 16 16" width="15" height="15" aria-hidden="true">${svg`<path class="badge ${look}" d=${path}></path>`}</svg>
    ${label}
  </li>`;
}

function item(family: string, shape: Parameters<typeof bodyPath>[0], sign: string, label: string): TemplateResult {
  return html`<li>
    <svg viewBox="-13 -10 26 20" width="26" height="20" aria-hidden="true">
      ${svg`<g class="message ${family} ${shape}"><path class="shape" d=${bodyPath(shape, 8)}></path><path class="sign" d=${sign}></path></g>`}
    </svg>
    ${label}
  </li>`;
}

/** For application.css, which keeps an open legend below the header of the page. */
function markOpen({ target }: Event): void {
  const legend = target as HTMLDetailsElement;
  legend.closest('.main')?.toggleAttribute('data-open-legend', legend.open);
}
