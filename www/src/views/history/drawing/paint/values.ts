// Paints the lane that shows a key's value over time, in the order of the operations' dots.

import { isWrite } from '../../../../analysis/clients/stale-reads.js';
import { abridged } from '../../../../ui/graphics/abridge.js';
import { n } from '../../../../ui/graphics/marks.js';
import { valueText } from '../../../../ui/request-text.js';
import { ranTwiceBeforeEnd } from '../facts.js';
import type { Bar, Part } from '../plan/bars.js';
import type { Dot } from '../plan/dots.js';
import { HEIGHT, NAME_FONT } from '../plan/layout.js';
import type { Plan } from '../plan/plan.js';
import type { Canvas, Paint } from './canvas.js';

/** The least room of the latest value. */
const VALUE_PX = 20;
const WRITE_DROP: Paint = { stroke: 'ink', strokeOpacity: 0.7 };
const READ_DROP: Paint = { stroke: 'ink', strokeOpacity: 0.6, dash: [0.1, 3], cap: 'round', strokeWidth: 1.2 };

/** `undefined` if the value is not known from then on. */
type Change = Omit<Dot, 'value'> & { value: Dot['value'] | undefined };

/** A dot is known once its operation has succeeded, or a write's once a later one in the order has. */
export function knownDots(canvas: Canvas, dots: readonly Dot[]): Dot[] {
  const hasSucceeded = ({ bar: { operation } }: Dot) => operation.view.outcome === 'ok' && canvas.has(operation.to);
  return dots
    .slice(0, dots.findLastIndex(hasSucceeded) + 1)
    .filter((dot) => isWrite(dot.bar.operation.view) || hasSucceeded(dot));
}

/** `bars` are those that have begun. */
export function paintValues(canvas: Canvas, { key, y, dots }: Plan['values'][number], bars: readonly Bar[]): void {
  const { left, barPx, measure } = canvas.layout;
  const shown = knownDots(canvas, dots);
  const middle = y + HEIGHT.value / 2;
  // While a write is undecided, so is the value.
  const undecided = bars.filter((bar) => {
    const { view, to } = bar.operation;
    const hasFailed = view.outcome === 'fail' && canvas.has(to);
    return view.key === key && isWrite(view) && !hasFailed && !shown.some((dot) => dot.bar === bar);
  });
  const known = Math.max((shown.at(-1)?.x ?? 0) + VALUE_PX, Math.min(...undecided.map((bar) => bar.left)));
  const repeats = bars.filter(
    ({ operation }) => operation.view.key === key && ranTwiceBeforeEnd(operation) && canvas.has(operation.to),
  );
  const changes: Change[] = [
    ...shown.filter(({ value }, i) => value !== (shown[i - 1]?.value ?? null)),
    ...repeats.map((bar) => secondExecution(bar, shown)),
  ].sort((a, b) => a.x - b.x);
  const keys = [...new Set(bars.map(({ operation }) => operation.view.key))];
  const fits = (name: string) => canvas.px(name) < Math.max(left, dots[0]?.x ?? 0) - 6;
  canvas.text(canvas.words.valueOf(key).find(fits) ?? abridged(key, fits, keys), 0, middle);
  for (const { x, bar } of shown)
    canvas.upright(x, bar.y + barPx, y, isWrite(bar.operation.view) ? WRITE_DROP : READ_DROP);
  for (const [i, { x, value, bar }] of changes.entries()) {
    const isRepeat = !shown.some((dot) => dot.x === x);
    const [ink, to] = [
      isRepeat ? 'danger' : 'ink',
      changes[i + 1]?.x ?? Math.min(canvas.nowX, Math.max(known, x + VALUE_PX)),
    ] as const;
    if (isRepeat) canvas.upright(x, bar.y + barPx, y, { stroke: ink });
    canvas.path(`M${n(x)} ${y}v${HEIGHT.value}`, { stroke: ink, strokeWidth: 1.5 });
    if (value === undefined) continue;
    canvas.line(x, to, middle, { stroke: ink, strokeOpacity: 0.07, strokeWidth: HEIGHT.value });
    const spare = (text: string) => to - x - measure(text, NAME_FONT);
    const others = changes.map((other) => valueText(other.value ?? null, Infinity));
    const text = abridged(valueText(value, Infinity), (part) => spare(part) >= 4, others);
    if (spare(text) >= 4) canvas.text(text, x + Math.min(6, spare(text) / 2), middle, { size: NAME_FONT, fill: ink });
  }
}

/**
 * The change made by a second execution, for which the checker's order has no place. Its value is certain only if it is a put, and no
 * other dot is below its retry.
 */
function secondExecution(bar: Bar, dots: readonly Dot[]): Change {
  const { left, right } = bar.parts.at(-1) as Part;
  const { kind, value } = bar.operation.view;
  const isCertain = kind === 'put' && !dots.some(({ x }) => left <= x && x <= right);
  return { bar, x: (left + right) / 2, value: isCertain ? value : undefined };
}
