// Paints the clients' rows, and the bars of their operations.

import { isWrite } from '../../../../analysis/clients/stale-reads.js';
import { type TermTint, termTint } from '../../../../analysis/index.js';
import { hasClient } from '../../../../scenario/presentation/highlight.js';
import { abridged } from '../../../../ui/graphics/abridge.js';
import { box, n } from '../../../../ui/graphics/marks.js';
import { type Attempt, newAttempt } from '../facts.js';
import { type Bar, type ClientRow, labelsIn } from '../plan/bars.js';
import { ICON_PX, isNarrow, NAME_FONT, SMALL_FONT, TALL } from '../plan/layout.js';
import { type Canvas, HIGHLIGHT, type Paint, RADIUS } from './canvas.js';

const OPEN_DASH = [3, 3];
/** An open end has this length at once. It then grows up to the next bar of its row. */
const TAIL_PX = 26;
/** The middles of the two lines of a tall bar. */
const LINES_PX = [12, 26] as const;
const FUTURE_OPACITY = 0.45;
/** The writes of a run without terms have this colour. Grey is kept for failures. */
const PLAIN_TINT: TermTint = 'term-5';
const ARROWHEAD_PX = { length: 6, half: 3.6 };

/** The name and the line of each client. `names` are all that must stay distinct when they are shortened. */
export function paintClientRows(
  canvas: Canvas,
  rows: readonly ClientRow[],
  names = rows.map(({ name }) => name),
): void {
  const { left, right, barPx, measure } = canvas.layout;
  const x = isNarrow(canvas.layout) ? 0 : ICON_PX;
  for (const { name, y, height } of rows) {
    const isHighlighted = hasClient(canvas.highlight, name);
    const [middle, fill] = [y + barPx / 2, isHighlighted ? 'accent' : 'muted'] as const;
    const margin = barPx === TALL.barPx ? 4 : 2;
    if (isHighlighted) canvas.path(box(-4, y - margin, right + 8, height + 2 * margin, 8), HIGHLIGHT);
    if (x > 0) {
      canvas.dot(5.5, middle - 3.2, 2.7, { fill });
      canvas.path(`M0 ${middle + 5.5}a5.5 5.5 0 0 1 11 0z`, { fill });
    }
    const text = abridged(name, (part) => measure(part, NAME_FONT) <= left - x - 4, names);
    canvas.text(text, x, middle, { size: NAME_FONT, fill: isHighlighted ? fill : 'ink' });
    canvas.line(left, right, middle + 0.5, { stroke: 'line', strokeOpacity: 0.8 });
  }
}

/** Continues the bar of each unanswered attempt in dashes, since it may still take effect: up to its retry, or at least past its dot. */
export function paintOpenEnd(canvas: Canvas, { operation, parts, y, limit }: Bar, dotX = 0): void {
  const { barPx, right } = canvas.layout;
  for (const [i, { attempt, right: from }] of parts.entries()) {
    const retry = parts[i + 1];
    if (!(attempt.outcome === 'unknown' || retry) || !canvas.has(attempt.to)) continue;
    const end = retry?.left ?? (limit < right ? limit - 10 : limit);
    const isRetried = retry && canvas.has(retry.attempt.from);
    const to = isRetried
      ? Math.min(retry.left + RADIUS, retry.right)
      : Math.min(right, Math.max(dotX + 8, Math.min(Math.max(from + TAIL_PX, canvas.nowX), end)));
    const [tint, middle] = [tintOf(canvas, attempt), y + barPx / 2];
    canvas.line(from, to, middle, { stroke: 'surface', strokeWidth: 4 });
    canvas.line(from, to, middle, { stroke: tint ?? 'sunken', strokeOpacity: 0.35, strokeWidth: barPx - 1 });
    for (const edge of [y + 0.5, y + barPx - 0.5])
      canvas.line(from, to, edge, { stroke: tint ? `${tint}-edge` : 'line-strong', dash: OPEN_DASH });
    const { length } = operation.attempts;
    const text = length > 2 ? canvas.words.sentTimes(length) : canvas.words.sameRequest;
    if (isRetried && canvas.px(text) + 8 < retry.left - from)
      canvas.text(text, (from + retry.left) / 2, middle, { anchor: 'middle' });
  }
}

export function paintBar(canvas: Canvas, bar: Bar): void {
  const { operation, parts, y, extra } = bar;
  const { layout } = canvas;
  const { density, barPx, measure } = layout;
  for (const part of parts) {
    const { from, to, arrived } = part.attempt;
    if (!canvas.has(from)) continue;
    const attempt =
      arrived && !canvas.has(arrived) ? { ...newAttempt(from), to, outcome: part.attempt.outcome } : part.attempt;
    const hasEnded = canvas.has(to);
    const outcome = hasEnded ? attempt.outcome : null;
    const paint = paintOf(canvas, bar, { ...attempt, outcome });
    const isAnswered = outcome === 'ok' || outcome === 'fail';
    const right = hasEnded ? part.right : Math.max(part.left + 2, layout.axis.isLinear ? part.right : canvas.nowX);
    const isSolid = paint.fill === 'danger';
    const opacity = bar.isFuture && !isSolid ? FUTURE_OPACITY : 1;
    // Covers the row's line, so that it does not show through a translucent bar.
    if (opacity < 1) canvas.line(part.left, right, y + barPx / 2, { stroke: 'surface', strokeWidth: 4 });
    canvas.band({ from, to: isAnswered ? to : null }, [part.left, right], y, barPx, { ...paint, opacity });

    if (part.label < 0) continue;
    const [main = '', note = '', took = ''] = labelsIn(layout, operation, attempt, hasEnded)[part.label] ?? [];
    const muted = isSolid ? 'on-role' : 'muted';
    const ink = isSolid || outcome === 'fail' ? muted : 'ink';
    const x = part.left + density.padding;
    const [first, second] = [y + Math.min(LINES_PX[0], barPx / 2 - 0.5), y + LINES_PX[1]];
    canvas.text(main, x, first, { size: density.font, fill: ink });
    canvas.text(note, x, second, { fill: note.startsWith('→') ? ink : muted });
    if (!density.hasDurations) continue;
    const shorter = measure(main, density.font) < measure(note, SMALL_FONT) ? first + 0.5 : second;
    canvas.text(took, part.right - density.padding, shorter, { fill: muted, anchor: 'end' });
  }
  if (!extra || !canvas.has(operation.to ?? operation.from)) return;
  const { text, left, px, isInside } = extra;
  if (!isInside) canvas.line(left - 1, left + px + 1, y + barPx / 2, { stroke: 'surface', strokeWidth: 13 });
  const fill = isInside && bar.alarm === 'danger' ? 'on-role' : (bar.alarm ?? 'ink');
  canvas.text(text, left, y + barPx / 2, { fill });
}

const tintOf = ({ layout }: Canvas, { term }: Attempt): TermTint | undefined =>
  term ? termTint(term) : layout.hasTerms ? undefined : PLAIN_TINT;

/** A write is filled and a read is hollow, in the colour of the term whose leader got it. Only a violation is solid red. */
function paintOf(canvas: Canvas, { operation, alarm }: Bar, attempt: Attempt): Paint {
  const isFinal = attempt.outcome !== null && attempt.to === operation.to;
  if (alarm === 'danger' && isFinal) return { fill: alarm, stroke: alarm };
  if (alarm && isFinal) return { fill: 'surface', stroke: alarm, strokeWidth: 2 };
  if (attempt.outcome === 'fail') return { fill: 'sunken', stroke: 'line-strong', strokeOpacity: 0.7 };
  const tint = tintOf(canvas, attempt);
  const stroke = tint ? (`${tint}-edge` as const) : 'line-strong';
  return isWrite(operation.view) ? { fill: tint ?? 'sunken', stroke, strokeOpacity: 0.7 } : { fill: 'surface', stroke };
}

/** The arrows to all stale reads. Those from one write share their start, so the shortest is on top and keeps its whole colour. */
export function paintMissed(canvas: Canvas, bars: readonly Bar[]): void {
  const reads = bars.filter(({ operation }) => operation.finding).sort((a, b) => b.left - a.left);
  for (const read of reads) paintArrow(canvas, read, bars);
}

/** An arrow from the end of a write to the stale read that missed it, if both are among `bars`. */
function paintArrow(canvas: Canvas, read: Bar, bars: readonly Bar[]): void {
  const { finding, to } = read.operation;
  const write = bars.find(({ operation }) => operation.view.id === finding?.missed);
  if (!write || !read.alarm || !canvas.has(to)) return;
  const { barPx, right } = canvas.layout;
  const { length, half } = ARROWHEAD_PX;
  const [fill, paint] = [read.alarm, { stroke: read.alarm, strokeWidth: 1.5, cap: 'round' }] as const;
  const [from, y] = [write.right, write.y + barPx / 2];
  const down = Math.sign(read.y - write.y);
  const x = read.left + Math.min(isNarrow(canvas.layout) ? 12 : 22, (read.right - read.left) / 2);
  const tip = down < 0 ? read.y + barPx + 1 : read.y - 1;
  if (down === 0 && write.limit >= read.left) {
    canvas.line(from, read.left - 4, y, paint);
    canvas.path(`M${n(read.left - 1)} ${y}l${-length} ${-half}v${2 * half}z`, { fill });
    return;
  }
  const way = down || 1;
  canvas.path(`M${n(x)} ${tip}l${-half} ${-length * way}h${2 * half}z`, { fill });
  if (down === 0 || write.limit <= x + length) {
    // Other bars are in the way, so the arrow runs between the rows.
    const start = down > 0 ? write.y + barPx : write.y;
    canvas.path(`M${n(from - RADIUS)} ${start}v${tip - length * way - start}h${n(x - from + RADIUS)}`, paint);
    return;
  }
  const r = Math.max(0, Math.min(8, x - from));
  canvas.path(
    `M${n(from)} ${y}h${n(x - from - r)}q${n(r)} 0 ${n(r)} ${n(r * down)}v${n(tip - y - (r + 4) * down)}`,
    paint,
  );
  const [left, middle] = [x + length, barPx === TALL.barPx ? y + 10 * down : y + 4 * down];
  const end = left + canvas.px(canvas.words.missed);
  if (end < Math.min(write.limit - 3, right) && !write.extra && canvas.isFree(left, end, middle)) {
    if (barPx !== TALL.barPx) canvas.line(left - 2, end + 2, y, { stroke: 'surface', strokeWidth: 4 });
    canvas.text(canvas.words.missed, left, middle, { fill });
  }
}

/** Paints the dot at which an operation can have taken effect. On a bar of one line, the dot is below the label. */
export function paintDot(canvas: Canvas, x: number, { y }: Bar): void {
  const { barPx } = canvas.layout;
  const [drop, radius] = barPx === TALL.barPx ? [0, 3.5] : [1, 3];
  canvas.dot(x, y + barPx + drop, radius, { fill: 'ink', stroke: 'surface' });
}
