// Paints who led when, and the leaders' leases.

import { termTint } from '../../../../analysis/index.js';
import { hides } from '../../../../scenario/presentation/hide.js';
import { hasServer } from '../../../../scenario/presentation/highlight.js';
import { abridged } from '../../../../ui/graphics/abridge.js';
import { box } from '../../../../ui/graphics/marks.js';
import type { Colour } from '../../../../ui/graphics/palette.js';
import { leaseLayers } from '../../../shared/clients/colours.js';
import type { Instant, Leadership } from '../facts.js';
import { HEIGHT, type LeaderRow, NAME_FONT } from '../plan/layout.js';
import { type Canvas, HIGHLIGHT } from './canvas.js';

/** The opacity of a band after a later leader's election. */
const SUPERSEDED_OPACITY = 0.45;
const PADDING_PX = 5;

export function paintLeaders(canvas: Canvas, rows: readonly LeaderRow[]): void {
  const { t, measure, left, right } = canvas.layout;
  const names = rows.map(({ id }) => (id ? t.serverName(id) : ''));
  for (const [i, { id, y, height, leaderships }] of rows.entries()) {
    const begun = leaderships.filter(({ from }) => canvas.has(from));
    if (begun.length === 0) continue;
    if (id && hasServer(canvas.highlight, id)) canvas.path(box(-4, y - 3, right + 8, height + 6, 8), HIGHLIGHT);
    const name = abridged(names[i] ?? '', (part) => measure(part, NAME_FONT, true) <= left - 4, names);
    canvas.text(name, 0, y + HEIGHT.leader / 2, { size: NAME_FONT, fill: 'ink', weight: '600' });
    for (const one of begun) {
      paintBand(canvas, one, y, !id);
      paintLeases(canvas, one, y + HEIGHT.leader + HEIGHT.lease / 2 + 0.5);
    }
  }
}

function paintBand(canvas: Canvas, leadership: Leadership, y: number, isShared: boolean): void {
  const { server, term, from, to, successor } = leadership;
  const { words, layout } = canvas;
  const [tint, middle, name] = [termTint(term), y + HEIGHT.leader / 2, layout.t.serverName(server)];
  const [left, right] = canvas.extent(leadership);
  const old = canvas.has(successor?.at) ? layout.axis.x(successor.at) : right;
  canvas.band({ from, to: canvas.has(successor?.at) ? null : to }, [left, old], y, HEIGHT.leader, { fill: tint });
  const leads = hides(canvas.highlight, 'terms') ? [layout.t.role.leader] : words.leads(term);
  caption(canvas, isShared ? words.serverLeads(name, term) : leads, left, old, middle, 'ink');
  canvas.line(old, right, middle, { stroke: tint, strokeWidth: HEIGHT.leader, strokeOpacity: SUPERSEDED_OPACITY });
  const believes = isShared ? words.oldLeader.map((text) => words.about(name, text)) : words.oldLeader;
  caption(canvas, believes, old, right, middle, 'muted');
}

/** Paints the leases of a leadership. A lease turns red where it outlasts the election of a later leader. */
function paintLeases(canvas: Canvas, { term, successor, leases }: Leadership, y: number): void {
  const { words, layout } = canvas;
  const xOf = (at: Instant | undefined) => (at ? layout.axis.x(at) : layout.right);
  const strip = (from: number, to: number, stroke: Colour, strokeOpacity: number) =>
    canvas.line(from, to, y, { stroke, strokeOpacity, strokeWidth: HEIGHT.lease - 1 });
  for (const [i, lease] of leases.entries()) {
    if (!canvas.has(lease.from)) continue;
    const [from, to] = canvas.extent(lease);
    const safe = Math.max(from, Math.min(to, xOf(successor?.at)));
    for (const { colour, opacity } of leaseLayers(term)) strip(from, safe, colour, opacity);
    caption(canvas, [words.lease], from, safe, y, 'ink');
    if (successor) {
      strip(safe, to, 'danger', 1);
      caption(canvas, words.outlives(layout.t.serverName(successor.server)), safe, to, y, 'on-role');
    }
    if (lease.hasExpired && canvas.has(lease.to) && layout.axis.includes(lease.to))
      caption(canvas, [words.leaseEnds], to, xOf(leases[i + 1]?.from), y, 'muted');
  }
}

/** Paints the first of some texts that fits between `left` and `right`. */
function caption(canvas: Canvas, texts: string[], left: number, right: number, y: number, fill: Colour): void {
  if (right - left <= 2 * PADDING_PX) return;
  const text = texts.find((one) => canvas.px(one) + 2 * PADDING_PX <= right - left);
  canvas.text(text ?? '', left + PADDING_PX + 1, y, { fill });
}
