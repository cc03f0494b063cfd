import { type SVGTemplateResult, svg } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { Island } from '../geometry/islands.js';
import { distanceTo, type Placement } from '../labels/placement.js';
import type { RingScene } from '../scene.js';

/** The islands of a partition. During playback they are redrawn only when a stationary label changes. */
export function drawIslands(scene: RingScene): SVGTemplateResult {
  const { islands = [] } = scene.context.geometry;
  const { placement } = scene.fixed ?? scene;
  return svg`${guard([placement], () => islands.map((island) => drawIsland(island, placement)))}`;
}

/** The edge is interrupted where a label crosses it. */
function drawIsland(island: Island, placement: Placement): SVGTemplateResult {
  const labels = [...placement.values()].flatMap((choice) => choice?.spot ?? []);
  const closed = [...island, ...island.slice(0, 1)];
  const points = closed.map(({ x, y }) => `${x.toFixed(2)} ${y.toFixed(2)}`);
  const isFree = closed.map((point) => labels.every((box) => distanceTo(box, point) > 0));
  const edge = points.map((point, i) => (isFree[i] ? `${isFree[i - 1] ? 'L' : 'M'}${point}` : ''));
  return svg`<path class="island" d="M${points.join('L')}"></path><path class="island-edge" d=${edge.join('')}></path>`;
}
