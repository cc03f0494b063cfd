import { html, nothing, type TemplateResult } from 'lit';
import type { Strings } from '../../i18n/index.js';
import type { UiState } from '../../store/ui-state.js';
import { actionIcon } from '../action-icons.js';
import { togglePopup } from './popup.js';
import { SLIDER_MAX, sliderAt, speedAt } from './speed.js';

/** The speed of playback, as a button that opens a slider. */
export function speedControl(
  { speed, isSkippingIdle }: Pick<UiState, 'speed' | 'isSkippingIdle'>,
  t: Strings,
  choose: (speed: number) => void,
): TemplateResult {
  return html`<div class="speed" title=${isSkippingIdle ? t.skipIdleHint : `${t.speed}: ${t.speedValue(speed)}`}>
    <button type="button" class="ghost" data-do="speed" aria-label="${t.speed}: ${factor(speed)}" aria-expanded="false" @click=${togglePopup}>
      <span class="speed-factor">${factor(speed)}${isSkippingIdle ? html`<span class="hurry"> »</span>` : nothing}</span>${isSkippingIdle ? nothing : actionIcon('down')}
    </button>
    <div class="popup">${speedSlider(speed, t, choose)}</div>
  </div>`;
}

export function speedSlider(speed: number, t: Strings, choose: (speed: number) => void): TemplateResult {
  const onInput = ({ target }: Event) => choose(speedAt((target as HTMLInputElement).valueAsNumber));
  return html`<span class="quiet" aria-hidden="true">${t.speedValue(speed)}</span>
    <input type="range" min="0" max=${SLIDER_MAX} step="1" .value=${String(sliderAt(speed))} aria-label=${t.speed} aria-valuetext=${t.speedValue(speed)} @input=${onInput} />`;
}

function factor(speed: number): string {
  if (speed === Number.POSITIVE_INFINITY) return '∞ ×';
  return speed < 0.95 ? `1/${Math.round(1 / speed)} ×` : `${Math.round(speed)} ×`;
}
