import { html, nothing, type TemplateResult } from 'lit';
import type { PanelStrings } from '../../i18n/index.js';
import type { DialKind, Dials } from '../../model/index.js';

/** The kinds of fault that have a rate, in display order. */
export const DIALS = [
  'crash',
  'lostWrite',
  'lostFsync',
  'pause',
  'partition',
  'oneWayCut',
  'drop',
  'duplicate',
  'delay',
  'clockRate',
  'clockJump',
  'membership',
  'transfer',
] as const satisfies readonly DialKind[];

/** In thousandths of all messages. */
const PERMILLE = [1, 5, 10, 20, 50, 100, 200, 300, 500, 750, 1_000];
/** Per simulated minute. */
const PER_MINUTE = [1, 3, 6, 12, 30, 60, 120, 300, 600, 1_200, 3_000, 6_000];

/** The first two slider positions: the seed chooses the rate, and the fault is off. */
const BY_SEED = 0;
const NEVER = 1;

export const isShare = (kind: DialKind): boolean => kind === 'drop' || kind === 'duplicate';

const ratesOf = (kind: DialKind): readonly number[] => (isShare(kind) ? PERMILLE : PER_MINUTE);

/** The last position of a slider. */
export const lastPosition = (kind: DialKind): number => NEVER + ratesOf(kind).length;

/** The slider position of a rate. A rate between two positions is rounded down. */
export function positionOf(kind: DialKind, rate: number | undefined): number {
  if (rate === undefined) return BY_SEED;
  return NEVER + ratesOf(kind).filter((one) => one <= rate).length;
}

/** The rate at a position; `undefined`: left to the seed. */
export function rateAt(kind: DialKind, position: number): number | undefined {
  return position <= BY_SEED ? undefined : position === NEVER ? 0 : ratesOf(kind)[position - NEVER - 1];
}

/** The rates after moving one slider. */
export function withRate(dials: Dials, kind: DialKind, position: number): Dials {
  const { [kind]: _, ...others } = dials;
  const rate = rateAt(kind, position);
  return rate === undefined ? others : { ...others, [kind]: rate };
}

/** How often a kind of fault occurs, in words. */
export function rateText(kind: DialKind, rate: number | undefined, { chaos: { dials: words } }: PanelStrings): string {
  if (rate === undefined) return words.bySeed;
  if (rate === 0) return words.never;
  return isShare(kind) ? words.permille(rate) : words.perMinute(rate);
}

/** The fixed rates in one line, or `null` if there are none. */
export function ratesText(dials: Dials, t: PanelStrings): string | null {
  const set = DIALS.filter((kind) => dials[kind] !== undefined);
  return set.length === 0
    ? null
    : t.chaos.dials.said(set.map((kind) => [nameOf(kind, t), rateText(kind, dials[kind], t)]));
}

const nameOf = (kind: DialKind, t: PanelStrings): string => t.chaos.fault[kind] ?? kind;

/** A collapsible group with one slider per kind of fault. Its summary lists the fixed rates. */
export function ratesField(
  t: PanelStrings,
  id: string,
  dials: Dials,
  onChange: (dials: Dials) => void,
): TemplateResult {
  const words = t.chaos.dials;
  const said = ratesText(dials, t);
  return html`<details class="dials">
    <summary>${words.title}: <b>${said ?? words.allBySeed}</b></summary>
    <p class="quiet">${words.hint}</p>
    <div class="dial-rows" role="group" aria-label=${words.title}>${DIALS.map((kind) => dial(t, `${id}-dial-${kind}`, kind, dials, onChange))}</div>
    <button type="button" class="small" data-do="reset-dials" aria-disabled=${said === null ? 'true' : nothing} @click=${() => onChange({})}>${words.reset}</button>
  </details>`;
}

function dial(
  t: PanelStrings,
  key: string,
  kind: DialKind,
  dials: Dials,
  onChange: (dials: Dials) => void,
): TemplateResult {
  const rate = dials[kind];
  const text = rateText(kind, rate, t);
  return html`<div class="dial ${rate === undefined ? '' : 'set'}">
    <label for=${key}>${nameOf(kind, t)}</label>
    <output for=${key}>${text}</output>
    <input id=${key} type="range" name="dial-${kind}" min="0" max=${lastPosition(kind)} step="1" .value=${String(positionOf(kind, rate))} aria-valuetext=${text}
      @input=${(event: Event) => onChange(withRate(dials, kind, Number((event.target as HTMLInputElement).value)))} />
  </div>`;
}
