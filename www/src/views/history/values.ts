import { html, nothing, type TemplateResult } from 'lit';
import type { PanelStrings } from '../../i18n/index.js';
import { graphemes } from '../../util/graphemes.js';
import { shownValue } from '../../util/shown-value.js';

/** What the state machines of the running servers held at a moment. */
export interface Holdings {
  /** Those that were running. */
  servers: readonly number[];
  /** Every key that any of them had set, by name. */
  keys: readonly { key: string; held: readonly Holding[] }[];
}

/** A value of a key, `null` where it was not set, and who had it. */
export interface Holding {
  value: string | null;
  servers: readonly number[];
}

/** The state machines at an earlier or later time. */
export interface Recalled {
  holdings: Holdings;
}

/** More keys are only counted. */
const MAX_KEYS = 6;
/** A longer value is shown from its end, where an append changes it. */
const MAX_LETTERS = 32;

/** The value of a key, or of every key, as the servers had applied it. Of every key, servers are named only where they differ. */
export function values(recalled: Recalled | null, key: string | null, t: PanelStrings): TemplateResult {
  return html`<p class="held quiet">${recalled ? describe(recalled.holdings, key, t) : nothing}</p>`;
}

function describe({ servers, keys }: Holdings, key: string | null, t: PanelStrings): TemplateResult {
  const words = t.history.held;
  if (servers.length === 0) return html`${words.nobodyUp}`;
  const all = key === null ? keys : [keys.find((one) => one.key === key) ?? { key, held: [{ value: null, servers }] }];
  if (all.length === 0) return html`${words.nothing}`;
  return html`${words.title} ${all.slice(0, MAX_KEYS).map((one, i) => html`${i > 0 ? ' · ' : ''}${valuesOf(one, key !== null, t)}`)}
    ${all.length > MAX_KEYS ? words.more(all.length - MAX_KEYS) : ''}`;
}

/** `x = 2`, or `x = 2 on S1 S2, 1 on S3`. */
function valuesOf({ key, held }: Holdings['keys'][number], namesServers: boolean, t: PanelStrings): TemplateResult[] {
  return held.map(({ value, servers }, i) => {
    const who = namesServers || held.length > 1 ? t.history.held.at(servers) : '';
    const text = t.isLabel(key, value) ? key : `${i > 0 ? '' : `${key} = `}${brief(value)}`;
    return html`${i > 0 ? ', ' : ''}<code>${text}</code>${who}`;
  });
}

function brief(value: string | null): string {
  if (!value) return shownValue(value);
  const letters = graphemes(value);
  return letters.length > MAX_LETTERS ? `…${letters.slice(1 - MAX_LETTERS).join('')}` : value;
}
