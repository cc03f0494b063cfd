// Draws marks in the page, where they follow its theme.

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { Mark } from './marks.js';
import { COLOURS, type Palette } from './palette.js';

export const THEME = Object.fromEntries(COLOURS.map((name) => [name, `var(--raft-${name})`])) as Palette;

/** The mark must have no transformation. Its text is centred on its y by the style sheet of its view. */
export function markView(mark: Mark): SVGTemplateResult {
  if (mark.kind === 'text')
    return svg`<text x=${mark.x} y=${mark.y} fill=${mark.fill} font-size=${mark.size} font-weight=${mark.weight} text-anchor=${mark.anchor}>${mark.text}</text>`;
  const unlessOpaque = (opacity: number) => (opacity < 1 ? opacity : nothing);
  return svg`<path d=${mark.d} fill=${mark.fill ?? 'none'} stroke=${mark.stroke ?? nothing} stroke-width=${mark.strokeWidth} stroke-dasharray=${mark.dash.join(' ') || nothing}
    fill-opacity=${unlessOpaque(mark.fillOpacity * mark.opacity)} stroke-opacity=${unlessOpaque(mark.strokeOpacity * mark.opacity)} stroke-linecap=${mark.cap === 'butt' ? nothing : mark.cap}></path>`;
}
