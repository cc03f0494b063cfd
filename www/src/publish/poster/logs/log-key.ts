// The key below the logs of a poster. It lies outside their `viewBox`, so it costs them no height; log-key.css shows it.

import { box, type Mark, path } from '../../../ui/graphics/marks.js';
import { measure } from '../../../ui/graphics/text.js';
import type { PostKeyItem } from '../../../ui/log-keys.js';
import { type Block, EMPTY, moved } from '../blocks.js';
import { LIGHT, tintOf } from '../colours.js';
import { svgOf } from '../svg.js';
import { label, QUIET } from '../view.js';
import { COMMIT_BAR, drawTrace, hatching, PENDING, VOLATILE } from './log-marks.js';

const LINE = 16;
/** As many as log-key.css has rules for. */
const MAX_LINES = 3;
const SWATCH = { x: 0, y: 2, width: 18, height: 12 };

function sampleOf({ key, term }: PostKeyItem): { width: number; marks: Mark[] } {
  const swatch = (look = {}) => path(box(0, 2, 18, 12, 3), { ...tintOf(term), ...look });
  const sample = (...marks: Mark[]) => ({ width: SWATCH.width + 5, marks });
  switch (key) {
    case 'noop':
      return { width: 0, marks: [] };
    case 'commit':
      return { width: 7, marks: [path('M1 2v12', COMMIT_BAR)] };
    case 'snapshot':
    case 'term':
      return sample(swatch(), label(String(term || '≤'), 9, 8, { size: 11, weight: '600' }));
    case 'conflict':
      return sample(swatch({ stroke: LIGHT.candidate }), hatching(SWATCH));
    case 'pending':
      return sample(swatch(PENDING));
    case 'volatile':
      return sample(swatch(VOLATILE));
    default:
      return sample(...drawTrace(SWATCH, '', key !== 'overwritten'));
  }
}

export interface KeyBlock extends Block {
  /** It has room only while the logs are beside the ring. */
  needsRing?: boolean;
}

/** As many items as fit into `width` and `height`. */
export function drawKey(items: PostKeyItem[], width: number, height: number): Block {
  const key: Block = { ...EMPTY, width, marks: [] };
  let [x, y] = [2, 0];
  for (const item of items) {
    const sample = sampleOf(item);
    const needed = sample.width + Math.ceil(measure(item.text, 11));
    if (x + needed > width) [x, y] = [2, y + LINE];
    if (y + LINE > Math.min(height, MAX_LINES * LINE)) break;
    key.marks.push(...moved([...sample.marks, label(item.text, sample.width, 8, { ...QUIET, anchor: 'start' })], x, y));
    key.height = y + LINE;
    x += needed + 10;
  }
  return key;
}

/** The SVG of a view, with its key below it. */
export function svgWithKey({ key, ...view }: Block & { key?: KeyBlock }): string {
  const svg = svgOf(view);
  if (!key?.height) return svg;
  const [group = ''] = /<g .*<\/g>/s.exec(svgOf({ ...key, marks: moved(key.marks, 0, view.height + 2) })) ?? [];
  return svg
    .replace('<svg ', `<svg data-key="lines-${key.height / LINE}${key.needsRing ? ' beside' : ''}" `)
    .replace(/<\/svg>$/, (end) => `<g class="raft-key">${group}</g>${end}`);
}
