import { html, nothing, type TemplateResult } from 'lit';
import type { FaultRates, RatedFaultKind } from '../../../analysis/index.js';
import type { PanelStrings } from '../../../i18n/index.js';
import { stringsOf } from './strings.js';

/** The kinds of fault that have a rate, in display order. */
export const FAULT_KINDS = [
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
] as const satisfies readonly RatedFaultKind[];

/** In thousandths of all messages. */
const PERMILLE = [1, 5, 10, 20, 50, 100, 200, 300, 500, 750, 1_000];
/** Per simulated minute. */
const PER_MINUTE = [1, 3, 6, 12, 30, 60, 120, 300, 600, 1_200, 3_000, 6_000];

/** The first two slider positions: the seed chooses the rate, and the fault is off. */
const BY_SEED = 0;
const NEVER = 1;

export const isShare = (kind: RatedFaultKind): boolean => kind === 'drop' || kind === 'duplicate';

const ratesOf = (kind: RatedFaultKind): readonly number[] => (isShare(kind) ? PERMILLE : PER_MINUTE);

/** The last position of a slider. */
export const lastPosition = (kind: RatedFaultKind): number => NEVER + ratesOf(kind).length;

/** The slider position of a rate. A rate between two positions is rounded down. */
export function positionOf(kind: RatedFaultKind, rate: number | undefined): number {
  if (rate === undefined) return BY_SEED;
  return NEVER + ratesOf(kind).filter((one) => one <= rate).length;
}

/** The rate at a position; `undefined`: left to the seed. */
export function rateAt(kind: RatedFaultKind, position: number): number | undefined {
  return position <= BY_SEED ? undefined : position === NEVER ? 0 : ratesOf(kind)[position - NEVER - 1];
}

/** The rates after moving one slider. */
export function withRate(rates: FaultRates, kind: RatedFaultKind, position: number): FaultRates {
  const { [kind]: _, ...others } = rates;
  const rate = rateAt(kind, position);
  return rate === undefined ? others : { ...others, [kind]: rate };
}

/** How often a kind of fault occurs, in words. */
export function rateText(kind: RatedFaultKind, rate: number | undefined, t: PanelStrings): string {
  const words = stringsOf(t).faultRates;
  if (rate === undefined) return words.bySeed;
  if (rate === 0) return words.never;
  return isShare(kind) ? words.permille(rate) : words.perMinute(rate);
}

/** The fixed rates in one line, or `null` if there are none. */
export function ratesText(rates: FaultRates, t: PanelStrings): string | null {
  const set = FAULT_KINDS.filter((kind) => rates[kind] !== undefined);
  return set.length === 0
    ? null
    : stringsOf(t).faultRates.said(set.map((kind) => [nameOf(kind, t), rateText(kind, rates[kind], t)]));
}

const nameOf = (kind: RatedFaultKind, t: PanelStrings): string => stringsOf(t).fault[kind] ?? kind;

/** A collapsible group with one slider per kind of fault. Its summary lists the fixed rates. */
export function ratesField(
  t: PanelStrings,
  id: string,
  rates: FaultRates,
  onChange: (rates: FaultRates) => void,
): TemplateResult {
  const words = stringsOf(t).faultRates;
  const said = ratesText(rates, t);
  return html`<details class="fault-rates">
    <summary>${words.title}: <b>${said ?? words.allBySeed}</b></summary>
    <p class="quiet">${words.hint}</p>
    <div class="fault-rate-rows" role="group" aria-label=${words.title}>${FAULT_KINDS.map((kind) => rateSlider(t, `${id}-fault-rate-${kind}`, kind, rates, onChange))}</div>
    <button type="button" class="small" data-do="reset-fault-rates" aria-disabled=${said === null ? 'true' : nothing} @click=${() => onChange({})}>${words.reset}</button>
  </details>`;
}

function rateSlider(
  t: PanelStrings,
  key: string,
  kind: RatedFaultKind,
  rates: FaultRates,
  onChange: (rates: FaultRates) => void,
): TemplateResult {
  const rate = rates[kind];
  const text = rateText(kind, rate, t);
  return html`<div class="fault-rate ${rate === undefined ? '' : 'set'}">
    <label for=${key}>${nameOf(kind, t)}</label>
    <output for=${key}>${text}</output>
    <input id=${key} type="range" name="fault-rate-${kind}" min="0" max=${lastPosition(kind)} step="1" .value=${String(positionOf(kind, rate))} aria-valuetext=${text}
      @input=${(event: Event) => onChange(withRate(rates, kind, Number((event.target as HTMLInputElement).value)))} />
  </div>`;
}
