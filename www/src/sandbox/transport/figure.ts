import { scaleLinear } from 'd3-scale';
import type { MarkKind } from '../../analysis/events/timeline-marks.js';
import type { PanelStrings } from '../../i18n/index.js';
import type { Picture } from '../../ui/graphics/caption.js';
import { marksFromDom } from '../../ui/graphics/dom-to-marks.js';
import { widthOf } from '../../ui/graphics/letters.js';
import { type Mark, path, text } from '../../ui/graphics/marks.js';
import { screenScale } from '../../ui/screen-scale.js';

const SIZE = 11;
/** Times stand about so far apart at least, in pixels. */
const TIMES_APART = 90;
const AXIS = 14;
const LEGEND = 40;
const BELOW = 50;

/** The scrubber as a figure, which stands alone: with times below it, and with what its marks mean. */
export function timelineFigure(scrubber: Element, t: PanelStrings): Picture | null {
  // The page shows elections and commits only on hover or focus.
  scrubber.classList.add('all-marks');
  const picture = marksFromDom(scrubber);
  scrubber.classList.remove('all-marks');
  const track = scrubber.querySelector('.track');
  const seek = scrubber.querySelector<HTMLInputElement>('.seek');
  if (!picture || !track || !seek) return null;
  const { left: begin } = scrubber.getBoundingClientRect();
  const box = track.getBoundingClientRect();
  const [left, right] = [(box.left - begin) / screenScale(scrubber), (box.right - begin) / screenScale(scrubber)];
  const { color: fill, fontFamily: font } = getComputedStyle(scrubber);
  const look = { fill, font, size: SIZE };
  const endMs = Number(seek.max);
  const x = scaleLinear([0, endMs], [left, right]);
  const { height } = picture;
  const marks: Mark[] = [...picture.marks];
  for (const time of x.ticks(Math.min(7, (right - left) / TIMES_APART))) {
    const anchor = time === 0 ? 'start' : x(time) > right - 30 ? 'end' : 'middle';
    marks.push(text(t.diagram.tick(time), x(time), height + AXIS, { ...look, anchor }));
  }
  let at = left;
  for (const mark of track.querySelectorAll('.mark')) {
    const { stroke, strokeWidth } = getComputedStyle(mark);
    const name = t.share.marks[mark.classList.item(1) as MarkKind | 'commit'];
    const size = Math.min((mark as SVGPathElement).getBBox().height, 10) || 0.01;
    const line = `M${at + 2} ${height + LEGEND - 4 - size / 2}v${size}`;
    marks.push(path(line, { stroke, strokeWidth: Number.parseFloat(strokeWidth), cap: 'round' }));
    marks.push(text(name, at + 10, height + LEGEND, look));
    at += widthOf(name, SIZE) + 28;
  }
  return { ...picture, height: height + BELOW, marks };
}
