// The key below the logs of a poster or a picture.

import { box, type Mark, path } from '../../../ui/graphics/marks.js';
import { measure } from '../../../ui/graphics/text.js';
import type { PostKeyItem } from '../../../ui/log-keys.js';
import { type Block, EMPTY, moved } from '../blocks.js';
import { LIGHT, tintOf } from '../colours.js';
import { label, QUIET } from '../view.js';
import { COMMIT_BAR, drawTrace, hatching, PENDING, VOLATILE } from './log-marks.js';

const LINE = 16;
const MAX_LINES = 3;
const SWATCH = { x: 0, y: 2, width: 18, height: 12 };

function sampleOf({ key, term }: PostKeyItem): { width: number; marks: Mark[] } {
  const swatch = (look = {}) => path(box(0, 2, 18, 12, 3), { ...tintOf(term), ...look });
  const sample = (...marks: Mark[]) => ({ width: SWATCH.width + 5, marks });
  switch (key) {
    case 'joint':
    case 'noop':
      return { width: 0, marks: [] };
    case 'commit':
      return { width: 7, marks: [path('M1 2v12', COMMIT_BAR)] };
    case 'snapshot':
    case 'term':
      return sample(swatch(), label(String(term || '≤'), 9, 8, { size: 11 }));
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

/** The height that a figure keeps for its key, if this much is free. */
export const keyHeight = (free: number): number => LINE * Math.max(0, Math.min(MAX_LINES, Math.floor(free / LINE)));

/** As many items as fit into `width` and `height`. */
export function drawKey(items: PostKeyItem[], width: number, height: number): Block {
  const key: Block = { ...EMPTY, width, marks: [] };
  let [x, y] = [2, 0];
  for (const item of items) {
    const sample = sampleOf(item);
    const needed = sample.width + Math.ceil(measure(item.text, 11));
    if (x + needed > width) [x, y] = [2, y + LINE];
    if (y + LINE > keyHeight(height)) break;
    key.marks.push(...moved([...sample.marks, label(item.text, sample.width, 8, { ...QUIET, anchor: 'start' })], x, y));
    key.height = y + LINE;
    x += needed + 10;
  }
  return key;
}
