// Paints the footer: a lane for each client, and then the summary.

import type { ClientFact } from '../../../analysis/ring-facts.js';
import { hasClient } from '../../../scenario/presentation/highlight.js';
import { abridged } from '../../../ui/graphics/abridge.js';
import { n } from '../../../ui/graphics/marks.js';
import type { Colour } from '../../../ui/graphics/palette.js';
import { findingColour } from '../../shared/clients/colours.js';
import { answerOf, clientsShown, requestOf, wholeValueOf } from '../facts/clients.js';
import { earlierValues } from '../facts/state.js';
import {
  ANSWER_PADDING_PX,
  clientLabel,
  FOOTER_LINE_PX,
  ICON,
  MORE,
  serverLabel,
  wrapSummary,
} from '../layout/footer.js';
import { lanesInView } from '../layout/plan.js';
import type { StepLayout } from '../layout/step.js';
import { FONT } from '../layout/view.js';
import { unique } from '../lists.js';
import { type Canvas, HALF_PIXEL, HIGHLIGHT_PAINT, type Paint } from './canvas.js';
import { paintRequestArrow } from './request-arrow.js';
import { paintRemark, paintTag } from './request-notes.js';

/** From the footer's top to its first lane, and to a summary without lanes. */
const TOP_PADDING_PX = { lanes: 4, summary: 5 };
const LANE_RADIUS = 8;
/** Between the texts of a lane and the arrow. */
const GAP_PX = 4;
/** The room of the shortest arrow, with its gaps. */
const MIN_ARROW_PX = 16;
const ANSWER_HEIGHT_PX = 17;
/** The opacity of the icon of a client that has no current request. */
const IDLE_OPACITY = 0.4;

export function paintFooter(canvas: Canvas, layout: StepLayout): void {
  const { plan, facts } = layout;
  const { height, x, font, lanes, lanePx, summaryLines } = plan.footer;
  const { footerTop } = plan.vertical;
  const { width } = plan.view;
  if (height === 0) return;
  const namesOnlyHidden = lanes === 0 && summaryLines === 1 && plan.content.hiddenIds.length > 0;
  if (!namesOnlyHidden) canvas.path(`M0 ${footerTop + HALF_PIXEL}h${width}`, { stroke: 'line' });
  // If the view scrolls, the highlighted and the latest clients get the lanes in view, and the others follow them.
  const names = unique([lanesInView(plan), lanes].flatMap((count) => clientsShown(facts, plan.content, count)));
  for (const [i, name] of names.entries()) {
    const top = footerTop + TOP_PADDING_PX.lanes + i * lanePx;
    if (hasClient(facts.highlight, name)) canvas.box(0, top, width, lanePx, LANE_RADIUS, HIGHLIGHT_PAINT);
    paintLane(canvas, layout, name, top + FOOTER_LINE_PX.lane / 2);
  }
  const summaryTop = footerTop + TOP_PADDING_PX.summary + lanes * lanePx;
  const lines = wrapSummary(facts, plan, plan.footer);
  for (const [i, { text, fill, kind }] of lines.slice(0, summaryLines).entries()) {
    const more = i === summaryLines - 1 && lines.length > summaryLines ? MORE : '';
    const y = summaryTop + (i + 0.5) * FOOTER_LINE_PX.text;
    if (kind === 'aside') canvas.text(text + more, width, y, { size: FONT.small, anchor: 'end' });
    else canvas.text(text + more, x, y, { size: font, fill });
  }
}

/** `y` is the centre of the lane's first line. */
function paintLane(canvas: Canvas, layout: StepLayout, name: string, y: number): void {
  const { plan, facts } = layout;
  const { earlier, tied } = layout.requests;
  const { view, content } = plan;
  const { x, font, requestX, serverX, isWrapped } = plan.footer;
  const fits = (px: number) => (text: string) => view.measure(text, font) <= px;
  const client = facts.clients.find(({ operation }) => operation.client === name);
  const isCurrent = client !== undefined && !earlier.includes(client);
  const tiedServer = client && client === tied ? client.server : null;
  if (tiedServer && content.ids.includes(tiedServer)) {
    const colour = client?.finding ? findingColour(client.finding) : 'accent';
    paintRequestArrow(canvas, layout, { server: tiedServer, laneY: y, colour });
    paintIcon(canvas, x, y, { fill: colour });
  } else paintIcon(canvas, x, y, { fill: 'muted', fillOpacity: isCurrent ? 1 : IDLE_OPACITY });
  const labelX = x + ICON.columnPx;
  const labels = content.clients.map((one) => clientLabel(one, view));
  canvas.text(abridged(clientLabel(name, view), fits(requestX - labelX - GAP_PX), labels), labelX, y, { size: font });
  if (!client) return;

  const [ink, line] = isCurrent ? (['ink', 'line-strong'] as const) : (['muted', 'line'] as const);
  const requests = facts.clients.map((one) => requestOf(one, view.t));
  const requestRight = isWrapped ? view.width : serverX - MIN_ARROW_PX;
  const request = abridged(requestOf(client, view.t), fits(requestRight - requestX), requests);
  const textPx = canvas.text(request, requestX, y, { size: font, fill: ink });
  const requestPx =
    textPx + paintTag(canvas, view, client, { x: requestX + textPx, right: requestRight, y, isCurrent });
  const [arrowX, answerY] = isWrapped ? [requestX, y + FOOTER_LINE_PX.text] : [requestX + requestPx + GAP_PX, y];
  const arrowY = answerY + HALF_PIXEL;
  canvas.path(`M${n(arrowX)} ${arrowY}h${n(serverX - 2 * GAP_PX - arrowX)}`, { stroke: line });
  canvas.arrowhead(serverX - GAP_PX, arrowY, { fill: line });
  if (client.server)
    canvas.text(serverLabel(client.server, plan), serverX, answerY, { size: font, fill: ink, isBold: isCurrent });
  paintAnswer(canvas, layout, client, answerY);
}

/** A head and shoulders. */
function paintIcon(canvas: Canvas, x: number, y: number, paint: Paint): void {
  const r = ICON.px / 2;
  canvas.dot(x + r, y - 3.2, 2.7, paint);
  canvas.path(`M${x} ${y + 5.5}a${r} ${r} 0 0 1 ${ICON.px} 0z`, paint);
}

/** An earlier answer is grey, and has no background. */
function paintAnswer(canvas: Canvas, { plan, facts, requests }: StepLayout, client: ClientFact, y: number): void {
  const { t, measure, width } = plan.view;
  const { answerX } = plan.footer;
  const fits = (value: string) =>
    measure(answerOf(client, t, value), FONT.small) <= width - answerX - ANSWER_PADDING_PX;
  const { operation } = client;
  const whole = wholeValueOf(client);
  const earlier = operation.kind === 'get' ? earlierValues(facts, operation.key, whole) : [];
  const answer = answerOf(client, t, abridged(whole, fits, [...facts.clients.map(wholeValueOf), ...earlier]));
  const px = measure(answer, FONT.small) + ANSWER_PADDING_PX;
  const isCurrent = !requests.earlier.includes(client);
  const fill = isCurrent ? colourOf(client) : 'muted';
  const radius = ANSWER_HEIGHT_PX / 2;
  if (isCurrent)
    canvas.box(answerX, y + HALF_PIXEL - radius, px, ANSWER_HEIGHT_PX, radius, { fill, fillOpacity: 0.12 });
  canvas.text(answer, answerX + px / 2, y, { fill, anchor: 'middle' });
  paintRemark(canvas, plan.view, client, { x: answerX + px, right: width, y, isCurrent });
}

function colourOf({ finding, operation }: ClientFact): Colour {
  if (finding) return findingColour(finding);
  if (operation.outcome === 'fail') return 'danger';
  const { outcome, matched } = operation;
  if (outcome === 'unknown') return 'precandidate';
  return outcome && matched !== false ? 'leader' : 'muted';
}
