import { max, maxIndex, tickStep } from 'd3-array';
import { scaleBand, scaleLinear } from 'd3-scale';
import { html, svg, type TemplateResult } from 'lit';
import type { PanelStrings } from '../../../i18n/index.js';
import { decimal } from '../../../i18n/numbers.js';

export interface Bar {
  depth: number;
  count: number;
  x: number;
  y: number;
  width: number;
  height: number;
}

export const HEIGHT = 200;
const TOP = 14;
const FOOT = 16;
/** Maximum width of a bar. */
const WIDEST = 48;
/** Minimum height of a bar that is not empty. */
const LEAST = 1;
/** Approximate distance between axis labels. */
const LABELS_APART = 48;

/** One bar per depth, proportional to its number of states. */
export function bars(counts: readonly number[], width: number): Bar[] {
  const x = scaleBand(counts.keys(), [0, Math.min(WIDEST * counts.length, width)]).paddingInner(0.08);
  const y = scaleLinear([0, max(counts) || 1], [0, HEIGHT - TOP - FOOT]);
  return counts.map((count, depth) => {
    const height = count === 0 ? 0 : Math.max(LEAST, y(count));
    return { depth, count, x: x(depth) ?? 0, y: HEIGHT - FOOT - height, width: x.bandwidth(), height };
  });
}

/** The interval between labelled depths. */
export function labelEvery(count: number, width: number): number {
  return Math.max(1, tickStep(0, count, Math.min(WIDEST * count, width) / LABELS_APART));
}

/** The depth with the most states. */
export function peak(counts: readonly number[]): { depth: number; count: number } {
  const depth = Math.max(0, maxIndex(counts));
  return { depth, count: counts[depth] ?? 0 };
}

export function chart(counts: readonly number[], width: number, t: PanelStrings): TemplateResult {
  const most = peak(counts);
  const all = bars(counts, width);
  const every = labelEvery(counts.length, width);
  const top = all[most.depth];
  const middle = (top?.x ?? 0) + (top?.width ?? 0) / 2;
  const anchor = middle < 40 ? 'start' : middle > width - 40 ? 'end' : 'middle';
  return html`<svg class="depths" role="img" width=${width} height=${HEIGHT} viewBox="0 0 ${width} ${HEIGHT}"
    aria-label=${t.explorer.perDepthLabel(counts.length, most.count, most.depth)}>
    ${all.map(({ x, y, width: wide, height, depth }) => svg`<rect class=${depth === most.depth ? 'most' : ''} x=${x} y=${y} width=${wide} height=${height}></rect>`)}
    ${all.filter(({ depth }) => depth % every === 0).map(({ x, width: wide, depth }) => svg`<text class="depth" x=${x + wide / 2} y=${HEIGHT - 3} text-anchor=${depth === 0 ? 'start' : 'middle'}>${depth}</text>`)}
    ${top ? svg`<text x=${anchor === 'start' ? top.x : anchor === 'end' ? top.x + top.width : middle} y=${TOP - 4} text-anchor=${anchor}>${decimal(most.count)}</text>` : ''}
  </svg>`;
}

export function table(counts: readonly number[], t: PanelStrings): TemplateResult {
  const words = t.explorer;
  return html`<div class="lab-table scroller" tabindex="0" role="region" aria-label=${words.perDepth}>
    <table>
      <thead><tr><th scope="col">${words.depth}</th><th scope="col">${words.states}</th></tr></thead>
      <tbody>${counts.map((count, depth) => html`<tr><th scope="row">${depth}</th><td>${decimal(count)}</td></tr>`)}</tbody>
    </table>
  </div>`;
}
