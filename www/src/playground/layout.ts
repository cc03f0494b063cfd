import { html, nothing, render } from 'lit';
import type { Strings } from '../i18n/index.js';
import { icon } from '../ui/icons.js';

export const PANELS = [
  'inspect',
  'messages',
  'events',
  'why',
  'diagram',
  'rules',
  'history',
  'metrics',
  'chaos',
  'explorer',
  'branches',
  'breakpoints',
  'author',
  'share',
] as const;
export type Panel = (typeof PANELS)[number];

/** How much is shown: `none` only plays, `mini` is for a column of text, `full` is everything. */
export type Controls = 'none' | 'mini' | 'full';

export interface Slots {
  /** All that belongs to this playground. */
  whole: HTMLElement;
  /** What is seen of it. */
  frame: HTMLElement;
  scenario: HTMLElement;
  violations: HTMLElement;
  visit: HTMLElement;
  ring: HTMLElement;
  legend: HTMLElement;
  faults: HTMLElement;
  link: HTMLElement;
  client: HTMLElement;
  logs: HTMLElement;
  transport: HTMLElement;
  help: HTMLElement;
  tour: HTMLElement;
  fatal: HTMLElement;
  notice: HTMLElement;
  live: HTMLElement;
  /** Opened by who wants to do more than the usual. */
  more: HTMLDetailsElement;
  deeds: HTMLElement;
  panels: Record<Panel, HTMLElement>;
}

/** Gives the focus back that has come to something out of sight. `inert` would be inherited by all that is in it, which takes time. */
function stayOut({ currentTarget, target, relatedTarget }: FocusEvent): void {
  const isUnseen = (target as Element).closest('.waiting .body, .waiting .transport') !== null;
  if ((currentTarget as HTMLElement).ariaHidden === null && !isUnseen) return;
  if (relatedTarget instanceof HTMLElement) relatedTarget.focus();
  else (target as HTMLElement).blur();
}

/**
 * Draws the empty frame of a playground and returns the places that the views fill. Where another one is shown, it stays out of
 * sight.
 */
export function layOut(root: ShadowRoot, t: Strings, id: string, controls: Controls): Slots {
  // A root of its own for each: what Lit remembers of an earlier one does not count here.
  const container = document.createElement('div');
  if (root.querySelector('.playground')) {
    container.className = 'backstage';
    container.ariaHidden = 'true';
  } else root.replaceChildren();
  container.addEventListener('focusin', stayOut);
  root.append(container);
  render(
    html`
      <div class="playground ${controls} waiting" part="playground" lang=${t.tag}>
        <div class="main">
          <header class="top">
            <div class="group corner">
              <button type="button" class="icon-text" data-do="reset" title=${t.reset}>${icon('reset')} <span class="wide-only">${t.reset}</span></button>
              <button type="button" class="icon-button" data-do="copyLink" title=${t.copyLink} aria-label=${t.copyLink}>${icon('link')}</button>
              <button type="button" class="icon-button" data-do="help" data-opens="help" title="${t.help} (?)" aria-label=${t.help}>${icon('help')}</button>
            </div>
            <div class="scenario" data-slot="scenario"></div>
          </header>
          <div class="visit" data-slot="visit" hidden></div>
          <div class="violations" data-slot="violations" hidden></div>
          <div class="body">
            <section class="stage-column">
              <div class="ring-view" data-slot="ring"></div>
              <div class="tools">
                <div class="faults">
                  <div data-slot="faults"></div>
                  <div data-slot="link"></div>
                </div>
                <div class="client" data-slot="client"></div>
              </div>
              <div class="legend" data-slot="legend"></div>
              <button type="button" class="small ask-why" data-opens="why">${t.stallTitle} <kbd>Y</kbd></button>
            </section>
            <section class="side">
              <div class="logs">
                <div class="log-view" data-slot="logs"></div>
              </div>
              <div class="panels">
                <div class="tabs" role="tablist" aria-label=${t.panelsLabel}>
                  ${PANELS.map(
                    (
                      panel,
                      i,
                    ) => html`<button type="button" role="tab" id="${id}-tab-${panel}" data-panel=${panel} data-opens=${panel} aria-controls="${id}-panel-${panel}"
                      aria-selected=${i === 0} tabindex=${i === 0 ? 0 : -1}>${t.panels[panel]}</button>`,
                  )}
                </div>
                ${PANELS.map(
                  (
                    panel,
                    i,
                  ) => html`<div class="panel ${panel}" role="tabpanel" id="${id}-panel-${panel}" aria-labelledby="${id}-tab-${panel}" tabindex="-1" ?hidden=${i > 0}>
                    <div class=${panel === 'inspect' ? 'inspector' : ''} data-slot=${panel}></div>
                    ${
                      panel === 'inspect'
                        ? html`<details class="more-deeds" data-slot="more"><summary data-opens="deeds">${t.moreDeeds}</summary><div data-slot="deeds"></div></details>`
                        : nothing
                    }
                  </div>`,
                )}
              </div>
            </section>
          </div>
          <div class="dock">
            <p class="notice" role="status" data-slot="notice"></p>
            <div class="transport" part="toolbar" data-slot="transport"></div>
          </div>
        </div>
        <div class="fatal" data-slot="fatal" hidden></div>
        <div data-slot="help"></div>
        <div data-slot="tour"></div>
        <div class="visually-hidden" aria-live="polite" data-slot="live"></div>
      </div>
    `,
    container,
  );
  const slot = (name: string) => container.querySelector<HTMLElement>(`[data-slot="${name}"]`) as HTMLElement;
  return {
    whole: container,
    frame: container.firstElementChild as HTMLElement,
    scenario: slot('scenario'),
    violations: slot('violations'),
    visit: slot('visit'),
    ring: slot('ring'),
    legend: slot('legend'),
    faults: slot('faults'),
    link: slot('link'),
    client: slot('client'),
    logs: slot('logs'),
    transport: slot('transport'),
    help: slot('help'),
    tour: slot('tour'),
    fatal: slot('fatal'),
    notice: slot('notice'),
    live: slot('live'),
    more: slot('more') as HTMLDetailsElement,
    deeds: slot('deeds'),
    panels: Object.fromEntries(PANELS.map((panel) => [panel, slot(panel)])) as Record<Panel, HTMLElement>,
  };
}
