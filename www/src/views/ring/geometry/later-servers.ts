// The servers that join later in a lesson. They are pale, because a dashed outline means a learner or a crashed server.

import { type SVGTemplateResult, svg } from 'lit';
import type { CoreStrings } from '../../../i18n/index.js';
import type { Box } from '../labels/placement.js';
import type { Measure } from '../labels/spots.js';
import { type Geometry, lineHeight } from './geometry.js';

export interface LaterServers {
  content: SVGTemplateResult;
  /** What other labels must keep clear of. */
  boxes: Box[];
}

export function drawLaterServers(
  geometry: Geometry,
  measure: Measure,
  t: CoreStrings,
  hasLinks: boolean,
): LaterServers {
  const { radius, font, places, reserved } = geometry;
  const words = t.cluster.joinsLater;
  const servers = reserved.map(([id, { x, y, above }]) => ({
    id,
    shape: { x, y, width: 2 * radius, height: 2 * radius },
    label: { x, y: y + (above ? -1 : 1) * (radius + font), width: measure(words, font), height: lineHeight(font) },
  }));
  const links = reserved.flatMap(([, from], i) =>
    [...places, ...reserved.slice(0, i)].map(([, to]) => `M${from.x} ${from.y}L${to.x} ${to.y}`),
  );
  const marks = servers.map(
    ({ id, shape: { x, y }, label }) => svg`<g role="img" aria-label="${t.serverName(id)}: ${words}">
      <circle cx=${x} cy=${y} r=${radius}></circle>
      <text x=${x} y=${y} font-size=${Math.max(font, radius * 0.55)}>${t.serverName(id)}</text>
      <text x=${x} y=${label.y} font-size=${font}>${words}</text>
    </g>`,
  );
  return {
    content: svg`<g class="later-servers"><path d=${hasLinks ? links.join('') : ''}></path>${marks}</g>`,
    boxes: servers.flatMap(({ shape, label }) => [shape, label]),
  };
}
