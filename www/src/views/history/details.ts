import { html, nothing, type TemplateResult } from 'lit';
import { type Finding, isViolation } from '../../analysis/clients/history-check.js';
import { type Marker, type OperationView, payloadOf } from '../../analysis/index.js';
import type { PanelStrings } from '../../i18n/index.js';
import { withFinding } from '../../ui/request-text.js';
import type { Instant, Leadership } from './drawing/facts.js';
import type { ImportedHistory } from './imported.js';
import { inFull, outcomeOf } from './labels.js';
import { type Lane, openAt } from './lanes.js';
import type { Point } from './points.js';
import { type Recalled, values } from './values.js';

/** What is shown below the chart. */
export interface DetailsProps {
  /** The operation that was pointed at or chosen. */
  op: OperationView | undefined;
  /** Its linearization point, if a check has found one. */
  point: Point | undefined;
  finding: Finding | undefined;
  isUnplaced: boolean;
  /** The moment under the pointer. */
  cursorMs: number | null;
  /** What the servers held at that moment, or else when the operation was called. */
  recalled: Recalled | null;
  lanes: readonly Lane[];
  markers: readonly Marker[];
  leaderships: readonly Leadership[] | null;
  imported: ImportedHistory | undefined;
}

interface Handlers {
  seekTime(timeMs: number): void;
  explain(operation: OperationView): void;
}

/** An operation in words, and the cluster at the moment that is pointed at. */
export function details(props: DetailsProps, t: PanelStrings, { seekTime, explain }: Handlers): TemplateResult {
  const words = t.history;
  const { op, point, finding, isUnplaced, cursorMs, imported } = props;
  if (!op)
    return html`<div class="op-details quiet">
      ${imported ? words.file.hint : cursorMs === null ? words.hint : html`<p>${moment(cursorMs, props, t)}</p>${values(props.recalled, null, t)}`}
    </div>`;
  const outcome = outcomeOf(op);
  const { calledMs, returnedMs } = op;
  const heading = html`<p><b>${op.client}</b> <code>${inFull(op, t)}</code> <span class="outcome ${finding ? (isViolation(finding) ? 'wrong' : 'allowed') : outcome}">${withFinding(words.outcome[outcome], finding, t)}</span></p>`;
  const order = [isUnplaced && !finding ? words.unplaced : '', point ? words.point(point.number, point.key) : ''];
  const line = (facts: string[]) => html`<p class="quiet">${facts.filter((fact) => fact !== '').join(' · ')}</p>`;
  const location = imported?.locations[op.id];
  if (location)
    return html`<div class="op-details" data-details=${op.id}>${heading}${line([words.file.location(location), ...order])}</div>`;
  const facts = [
    words.called(calledMs),
    returnedMs === null ? '' : outcome === 'unknown' ? words.gaveUp(returnedMs) : words.returned(returnedMs),
    returnedMs === null ? '' : words.took(returnedMs - calledMs),
    op.server === null ? '' : words.server(op.server),
    ...order,
    point ? words.pointAt(point.timeMs) : '',
  ];
  return html`
    <div class="op-details" data-details=${op.id}>
      ${heading}${line(facts)}
      <p class="quiet">${moment(cursorMs ?? calledMs, props, t)}</p>
      ${values(props.recalled, op.kind === 'sync' ? null : op.key, t)}
      <div class="buttons">
        <button type="button" class="small" data-do="to-call" @click=${() => seekTime(calledMs)}>${words.goToCall}</button>
        ${returnedMs === null ? nothing : html`<button type="button" class="small" data-do="to-return" @click=${() => seekTime(returnedMs)}>${words.goToReturn}</button>`}
        <button type="button" class="small" data-do="why" @click=${() => explain(op)}>${t.why}</button>
      </div>
    </div>`;
}

/** The leaders, the operations in progress and the last fault at a time. */
function moment(timeMs: number, { lanes, markers, leaderships }: DetailsProps, t: PanelStrings): string {
  const words = t.history;
  const before = markers.filter((marker) => marker.timeMs <= timeMs);
  const has = (at?: Instant | null) => Boolean(at && at.timeMs <= timeMs);
  const leaders = leaderships
    ?.filter(({ from, to }) => has(from) && !has(to))
    .map(({ server, term, successor }) => (has(successor?.at) ? words.oldLeader : words.leader)(server, term));
  const fault = before.findLast(({ kind, data }) => kind === 'fault' || (kind === 'action' && !('client' in data)));
  const parts = [
    ...(leaders?.length === 0 ? [words.noLeader] : (leaders ?? [])),
    words.open(openAt(lanes, timeMs)),
    fault ? words.lastFault(t.happened(payloadOf(fault)), fault.timeMs) : '',
  ];
  return `${words.moment(timeMs)}: ${parts.filter((part) => part !== '').join(' · ')}`;
}
