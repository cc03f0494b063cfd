// Draws the line below the logs: the mentions with their entries, and the key to a snapshot in the overview.

import { html, nothing, type TemplateResult } from 'lit';
import type { Strings } from '../../../i18n/index.js';
import type { Overwritten } from '../../../scenario/presentation/log-cells.js';
import type { LogHistory } from '../../shared/logs/log-history.js';
import { labelled } from '../../shared/logs/read.js';
import { lastOf, type Span } from '../axis.js';
import { entryOf, type Grid } from '../grid.js';
import type { Mention } from './mentions.js';
import { abridge } from './wrap.js';

export interface MentionSource {
  t: Strings;
  history: LogHistory;
  gridAt(span: Span): Grid;
  goTo(server: number, index: number): void;
}

const MAX_MENTIONS = 3;
const MAX_ENTRIES = 3;
const MAX_LABEL_LENGTH = 24;

/** `hasSnapshotKey`: a band shows a snapshot, and has no room for that word. The key gives way to mentions, so that it never adds a line. */
export function drawMentions(
  source: MentionSource,
  mentions: readonly Mention[],
  hasSnapshotKey: boolean,
): TemplateResult {
  const { t } = source;
  const buttons: TemplateResult[] = [];
  const further: string[] = [];
  for (const mention of mentions) {
    if (buttons.length < MAX_MENTIONS) buttons.push(...buttonOf(source, mention));
    else further.push(wordsOf(t, mention));
  }
  const list = further.join('\n');
  const more = html`<span class="quiet" title=${list}>${t.logOverview.more(further.length)}<span class="visually-hidden"> ${list}</span></span>`;
  const key = html`<span class="quiet log-key" aria-hidden="true"><span class="entry compacted">≤</span>${t.logOverview.snapshot}</span>`;
  return html`<p class="log-mentions">${buttons}${further.length > 0 ? more : nothing}${hasSnapshotKey && buttons.length === 0 ? key : nothing}</p>`;
}

const wordsOf = (t: Strings, mention: Mention): string =>
  t.logOverview.why[mention.why](mention.first, lastOf(mention), mention.servers.map(t.serverName));

/** The button of a mention. There is none if the logs have nothing to show for it, as when an overwritten entry has come back. */
function buttonOf(source: MentionSource, mention: Mention): TemplateResult[] {
  const { t, goTo } = source;
  const { why, first, count, servers, removal } = mention;
  const span = { first, count: Math.min(count, MAX_ENTRIES) };
  const entries = removal
    ? overwrittenIn(source.history, mention, t).map((one) => overwrittenEntry(t, one))
    : currentEntries(source, span, servers);
  const rows = source.gridAt(span).rows.filter(({ id }) => servers.includes(id));
  const isCompacted = rows.some(({ log }) => first <= log.lastIncludedIndex);
  const [row] = rows;
  if (!row || (entries.length === 0 && (!isCompacted || why === 'selected' || removal))) return [];
  const words = wordsOf(t, mention);
  const text = entries.length > 0 ? t.logOverview.beforeEntries(words) : words;
  const rest = entries.length > 0 && count > MAX_ENTRIES ? '…' : nothing;
  return [
    html`<button type="button" class="log-mention" data-why=${why} @click=${() => goTo(row.id, first)}>${text}${entries}${rest}</button>`,
  ];
}

/** The first entries that a mention's truncation removed. */
export const overwrittenIn = (history: LogHistory, { removal, first }: Mention, t: Strings): Overwritten[] =>
  removal ? history.removedBy(removal.truncation, first, first + MAX_ENTRIES - 1).map((one) => labelled(one, t)) : [];

function currentEntries({ t, gridAt }: MentionSource, span: Span, servers: readonly number[]): TemplateResult[] {
  const grid: Grid = {
    ...gridAt(span),
    linesOf: (row, cell) => [abridge(row.labels.get(cell.first)?.[0] ?? '', MAX_LABEL_LENGTH)],
  };
  /** By index and term, so that an entry which several logs have appears once. */
  const entries = new Map<string, TemplateResult>();
  for (const [i, row] of grid.rows.entries())
    for (const cell of servers.includes(row.id) ? (grid.cells[i] ?? []) : []) {
      if (cell.kind !== 'entry') continue;
      const description = t.logs.cell({ ...cell, marks: [], overwritten: undefined }, grid.state.reference);
      entries.set(`${cell.first} ${cell.entry.term}`, entryOf(grid, row, cell, description, Infinity, false));
    }
  return [...entries.values()];
}

/** Draws an overwritten entry. It is not struck through, which would make `y=1` read as `y≠1`. */
function overwrittenEntry(t: Strings, { entry, was }: Overwritten): TemplateResult {
  const remark = was === 'uncommitted' ? '' : t.logs.was[was];
  const description = t.logOverview.overwrittenEntry(entry.term, entry.text, remark);
  return html`<span class="overwritten ${remark ? 'alarming' : 'term-0'}" data-was=${was} role="img" aria-label=${description}><span class="entry-term">${entry.term}</span> <span class="entry-text">${abridge(entry.text, MAX_LABEL_LENGTH)}</span> ${remark}</span>`;
}
