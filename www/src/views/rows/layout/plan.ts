// Decides all that stays in place during a story: the density, the room for each part, and the order of the rows.

import { hides } from '../../../scenario/presentation/hide.js';
import { targetsOf } from '../../../scenario/presentation/highlight.js';
import { type Content, contentOf } from '../facts/content.js';
import type { RowsScene } from '../facts/facts.js';
import type { Sample } from '../facts/survey.js';
import { planLanes } from './annotations.js';
import { chooseFit, type Fit, MIN_FOLDED_LOG_PX } from './density.js';
import { type Footer, MAX_LANES, planFooter } from './footer.js';
import { type Horizontal, neededLogPx, placeHorizontally } from './horizontal.js';
import { type Labels, labelsOf } from './labels.js';
import { ordersOf, type RowOrder } from './order.js';
import { placeVertically, type Vertical } from './vertical.js';
import { inPixels, type RowsSize, type View, viewOf } from './view.js';

/** What is known before a density is chosen. */
export interface PlanInput {
  view: View;
  content: Content;
  labels: Labels;
  hasLegend: boolean;
}

export interface Plan extends PlanInput {
  fit: Fit;
  horizontal: Horizontal;
  vertical: Vertical;
  footer: Footer;
  orders: RowOrder[];
}

/** A figure that hides something spends the room on size. It takes the first of these at which each entry is whole. */
const ZOOMS = [1.25, 1.18, 1.1];

export function planRows(scene: RowsScene, samples: Sample[], size: RowsSize, maxLanes = MAX_LANES): Plan {
  const plain = planAt(scene, samples, size, maxLanes);
  if (targetsOf(scene.highlight, 'hidden').length === 0 || plain.content.isOpenEnded) return plain;
  for (const zoom of ZOOMS) {
    const [width, height] = [size.width / zoom, size.height && size.height / zoom];
    const plan = planAt(scene, samples, { ...size, width, height, zoom }, maxLanes);
    const { fit, footer } = plan;
    const isAlike = fit.isStacked === plain.fit.isStacked && fit.cells.form === plain.fit.cells.form;
    const isRoomy = fit.cells.spacing === 'roomy' && neededLogPx(fit) <= fit.logRoomPx && !footer.isWrapped;
    if (isAlike && isRoomy && fitsHeight(plan)) return plan;
  }
  return plain;
}

function planAt(scene: RowsScene, samples: Sample[], size: RowsSize, maxLanes: number): Plan {
  const view = viewOf(size, scene.t);
  const content = contentOf(scene, samples);
  const hasLegend = !hides(scene.highlight, 'legend');
  const input = { view, content, labels: labelsOf(scene, samples, content, view), hasLegend };
  const orders = ordersOf(content.ids, samples);
  const planWith = (fit: Fit): Plan => {
    const horizontal = placeHorizontally(input, fit);
    const footer = planFooter(input, samples, horizontal.shapeX, maxLanes);
    const lanes = planLanes(samples, orders, view, horizontal.shapeX);
    const vertical = placeVertically(input, fit, horizontal.logX, footer.height, lanes);
    return { ...input, fit, horizontal, vertical, footer, orders };
  };
  const preferred = planWith(chooseFit(input, samples, view.isNarrow));
  if (!preferred.fit.isStacked || fitsHeight(preferred)) return preferred;
  // Stacked rows are higher, and to have every row in view matters more than whole commands.
  const unstacked = planWith(chooseFit(input, samples, false));
  return unstacked.horizontal.logPx >= MIN_FOLDED_LOG_PX ? unstacked : preferred;
}

const fitsHeight = ({ vertical, view }: Plan): boolean => vertical.height <= (view.height ?? Infinity);

/** The height of the view, in pixels. */
export const heightOf = ({ vertical, view }: Plan): number => inPixels(vertical.height, view);

/** How many of the clients' lanes are seen without scrolling. */
export function lanesInView({ vertical, footer, view }: Plan): number {
  const roomPx = (view.height ?? Infinity) - vertical.footerTop;
  return Math.max(0, Math.min(footer.lanes, Math.floor(roomPx / footer.lanePx)));
}

/** The last two plans of each survey are kept, because a figure also asks for the height that it would need. */
const plans = new WeakMap<Sample[], { inputs: unknown[]; plan: Plan }[]>();

export function cachedPlan(scene: RowsScene, survey: Sample[], size: RowsSize): Plan {
  const { width, height, palette, measure, isPicture } = size;
  const inputs = [width, height, palette, measure, isPicture, scene.moves?.changesMembership];
  const known = plans.get(survey) ?? [];
  const found = known.find((other) => other.inputs.every((one, i) => one === inputs[i]));
  if (found) return found.plan;
  const plan = planRows(scene, survey, size);
  plans.set(survey, [...known.slice(-1), { inputs, plan }]);
  return plan;
}
