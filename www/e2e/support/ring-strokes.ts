// The strokes that a browser draws for the ring of a figure, or of its poster.

import type { Locator } from 'playwright-core';
import { build, type Rolldown } from 'vite';
import { sourceOf } from '../../../tools/scripts/build/paths.mjs';
import type { marksFromDom } from '../../src/ui/graphics/dom-to-marks.js';

export interface Stroke {
  /** Its colour, width, opacity and dash. */
  look: string;
  /** Left, top, right and bottom, in the ring. A timer has only its center, because the two painters draw its arc differently. */
  edges: number[];
}

let script: Promise<string> | undefined;

/** `marksFromDom` as a script, since the package does not export it. */
async function bundle(): Promise<string> {
  const lib = { entry: sourceOf('ui/graphics/dom-to-marks'), name: 'domToMarks', formats: ['iife' as const] };
  const built = await build({ configFile: false, logLevel: 'silent', build: { write: false, lib } });
  return `${(built as Rolldown.RolldownOutput[])[0]?.output[0].code}; globalThis.domToMarks = domToMarks; undefined`;
}

/** One for each part of a path that begins with a move. */
export async function ringStrokes(figure: Locator): Promise<Stroke[]> {
  script ??= bundle();
  await figure.page().evaluate(await script);
  return figure.evaluate((host) => {
    const read: typeof marksFromDom = Object(globalThis).domToMarks.marksFromDom;
    const rings = (host.shadowRoot ?? host).querySelectorAll('.raft-ring svg, svg.ring');
    const marks = [...rings].flatMap((ring) => read(ring)?.marks ?? []);
    const probe = document.createElementNS('http://www.w3.org/2000/svg', 'path');
    const sheet = document.body.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'svg'));
    sheet.append(probe);
    const strokes = marks.flatMap((mark) => {
      if (mark.kind !== 'path' || !mark.stroke) return [];
      const { d, dash, stroke, strokeWidth, strokeOpacity, opacity } = mark;
      const [scale, , , , left, top] = mark.matrix;
      // A figure's timer is a circle with one dash, and a gap of its circumference.
      const isDashedTimer = (dash[1] ?? 0) > 50;
      const look = `${stroke}, width ${strokeWidth}, opacity ${(strokeOpacity * opacity).toFixed(2)}, dash [${isDashedTimer ? '' : dash}]`;
      const isExpiredTimer = isDashedTimer ? dash[0] === 0 : /a[^a]* 0 1 0 0$/.test(d);
      if (isExpiredTimer) return [];
      if (isDashedTimer) return { look, edges: [left, top] };
      const [, x = 0, y = 0, radius] = /^M(-?[\d.]+) ?(-?[\d.]+)a([\d.]+)[^az]*$/i.exec(d)?.map(Number) ?? [];
      if (radius) return { look, edges: [scale * x + left, scale * (y + radius) + top] };
      return d.split(/(?=M)/).map((part) => {
        probe.setAttribute('d', part);
        const box = probe.getBBox();
        return {
          look,
          edges: [box.x, box.y, box.x + box.width, box.y + box.height].map(
            (px, i) => scale * px + (i % 2 ? top : left),
          ),
        };
      });
    });
    sheet.remove();
    return strokes;
  });
}
