// Decides which views of a lesson fit into a box, and where they go. All sizes are CSS pixels.
//
// Each moment has a main view, which is derived from its highlights when the page is written. The element measures its box, and
// adds as many other views as fit at their minimum sizes. The rest are behind tabs, and are neither mounted nor drawn. If the
// main view needs more height, the element grows: first the text area shrinks, and then the page scrolls.

import { MAIN_VIEWS, type MainView } from '../../scenario/lessons/main-view.js';
import { minimumSize } from '../../views/ring/geometry/geometry.js';

export interface Room {
  width: number;
  height: number;
}

export interface Content {
  servers: number;
  /** The view that shares its area with a drawing, if there is a drawing. */
  withDrawing: MainView | null;
}

type Needs = Content & { main: MainView };

export interface Arrangement {
  shown: MainView[];
  /** The value of `grid-template`. Each area has the name of its view. */
  template: string;
}

/** The gap between two views. It must match lesson-tabs.css. */
const GAP = 6;
/** A view needs this width to have a drawing beside its content. */
const WIDE_VIEW = 560;
const DRAWING_HEIGHT = 140;
const LOG_ROW = 15;
/** The height of the log view's index row, legend and border. */
const LOG_MARGINS = 45;
/** The height of a chart, a history or a diagram. */
const CHART_HEIGHT = 200;
/** The height of a history that is the main view. It has room for bars of two lines, or for six clients. */
const MAIN_HISTORY_HEIGHT = 280;
/** In a view narrower than `width`, two charts are stacked and need `stackedHeight`. */
const TWO_CHARTS = { width: 430, stackedHeight: 250 };

/** The smallest box in which any one view can be shown. */
export function minimumRoom(servers: number, width: number): Room {
  const ring = minimumSize(servers, width);
  return { width: minimumSize(servers).width, height: Math.max(ring.height, TWO_CHARTS.stackedHeight) };
}

/**
 * Shows the first of `views`, and as many of the others as fit. The ring is tried first, and if it does not fit, no
 * other view is added. A history that is the main view gets the top and the whole width, because it is read along its time axis.
 */
export function arrangeViews(views: readonly MainView[], room: Room, content: Content): Arrangement {
  const [main, ...others] = views;
  if (!main) return { shown: [], template: 'none' };
  const needs = { ...content, main };
  const order = main === 'history' ? [...new Set([main, ...MAIN_VIEWS])] : MAIN_VIEWS;
  let best: Arrangement = { shown: [main], template: `"${main}" minmax(0, 1fr) / minmax(0, 1fr)` };
  for (const view of others.toSorted((a, b) => Number(b === 'ring') - Number(a === 'ring'))) {
    const shown = order.filter((one) => one === view || best.shown.includes(one));
    const template =
      rowTemplate(shown, room, needs) ??
      columnTemplate(shown, room, needs) ??
      (main === 'history' ? null : sideBySideTemplate(shown, room, needs));
    if (template) best = { shown, template };
    else if (view === 'ring') break;
  }
  return best;
}

const sum = (values: number[]): number => values.reduce((a, b) => a + b, 0);
const gridTrack = (weight: number): string => `minmax(0, ${weight}fr)`;

/** The height that a view needs at a width. It is infinite if the view is too narrow. */
function neededHeight(view: MainView, width: number, { servers, withDrawing, main }: Needs): number {
  const ring = minimumSize(servers, width);
  if (width < ring.width) return Number.POSITIVE_INFINITY;
  if (view === 'metrics' && width < TWO_CHARTS.width) return TWO_CHARTS.stackedHeight;
  const chart = view === 'history' && view === main ? MAIN_HISTORY_HEIGHT : CHART_HEIGHT;
  const own = view === 'ring' ? ring.height : view === 'logs' ? servers * LOG_ROW + LOG_MARGINS : chart;
  if (view !== withDrawing) return own;
  return width >= WIDE_VIEW ? Math.max(own, CHART_HEIGHT) : own + DRAWING_HEIGHT;
}

/** The first view on top, and the others in one row below it. */
function rowTemplate([top, ...row]: MainView[], { width, height }: Room, content: Needs): string | null {
  const weights = row.map((view) => (view === content.withDrawing ? 2 : 1));
  const unit = (width - GAP * (row.length - 1)) / sum(weights);
  const needed = Math.max(...row.map((view, i) => neededHeight(view, unit * (weights[i] as number), content)));
  const available = height - GAP - neededHeight(top as MainView, width, content);
  if (needed > available) return null;
  // In a wide ring the row aims for two fifths of the height, whatever it holds, so that the servers do not move between steps.
  const wanted = Math.min(280, width >= WIDE_VIEW ? 0.4 * height : (needed + available) / 2);
  const rowHeight = Math.floor(Math.max(needed, Math.min(wanted, available)));
  return `"${row.map(() => top).join(' ')}" ${gridTrack(1)} "${row.join(' ')}" ${rowHeight}px / ${weights.map(gridTrack).join(' ')}`;
}

/**
 * The grid rows for a column of views, in proportion to their heights; `null` if they do not fit. `left` names an area
 * to their left.
 */
function gridRows(views: MainView[], { width, height }: Room, content: Needs, left = ''): string | null {
  const heights = views.map((view) => neededHeight(view, width, content));
  if (sum(heights) + GAP * (views.length - 1) > height) return null;
  return views.map((view, i) => `"${left} ${view}" ${gridTrack(heights[i] as number)}`).join(' ');
}

function columnTemplate(views: MainView[], room: Room, content: Needs): string | null {
  const rows = gridRows(views, room, content);
  return rows && `${rows} / ${gridTrack(1)}`;
}

/** The first view on the left, and the others in a column beside it. */
function sideBySideTemplate([left, ...column]: MainView[], { width, height }: Room, content: Needs): string | null {
  const half = { width: (width - GAP) / 2, height };
  const rows = neededHeight(left as MainView, half.width, content) <= height && gridRows(column, half, content, left);
  return rows ? `${rows} / ${gridTrack(1)} ${gridTrack(1)}` : null;
}
