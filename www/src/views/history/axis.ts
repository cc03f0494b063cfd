import { scaleLinear } from 'd3-scale';
import { svg, type TemplateResult } from 'lit';
import { type TermStart, termSpans } from '../../analysis/events/terms.js';
import { type Marker, payloadOf, termTint } from '../../analysis/index.js';
import type { PanelStrings } from '../../i18n/index.js';
import { fittedNames, nameWidth } from '../../ui/graphics/names.js';
import type { ImportedHistory } from './imported.js';
import type { Span } from './window.js';

/** Marks of one kind nearer than this are drawn as one. */
const APART = 5;
/** A leader's name is left out rather than shortened to less than this. */
const MIN_NAME_PX = 24;
/** The part of the distance between two marks that their shapes take. */
const SHAPES_PX = 13;
const NAME_SIZE = 11;
/** The approximate distance between ticks, in pixels. */
const TIMES_APART = 140;
export const AXIS_HEIGHT = 50;
export const FILE_AXIS_HEIGHT = 22;

/** A cluster event that clients do not see: an election, a new leader, a fault, a user action or a violation. */
export type WorldMark = Marker & { kind: Exclude<Marker['kind'], 'commit'> };

export function worldMarks(markers: readonly Marker[]): WorldMark[] {
  const faults = new Set(markers.filter(({ kind }) => kind === 'fault').map(({ step }) => step));
  return markers.filter((marker): marker is WorldMark => {
    // Client requests have their own lanes, and an action that causes a fault is shown as that fault.
    if (marker.kind === 'action') return !('client' in marker.data) && !faults.has(marker.step);
    return marker.kind !== 'commit';
  });
}

/** The marks in a window with their positions, without those that would overlap. */
export function marksInView(marks: readonly WorldMark[], span: Span, width: number): { mark: WorldMark; x: number }[] {
  const x = scaleLinear([span.fromMs, span.toMs], [0, width]);
  const last = new Map<string, number>();
  return marks.flatMap((mark) => {
    const at = x(mark.timeMs);
    if (at < 0 || at > width || at - (last.get(mark.kind) ?? Number.NEGATIVE_INFINITY) < APART) return [];
    last.set(mark.kind, at);
    return [{ mark, x: at }];
  });
}

const SHAPES: Record<WorldMark['kind'], string> = {
  leader: 'M0 -5 5 0 0 5 -5 0z',
  election: 'M0 -4.5 4.5 4 -4.5 4z',
  fault: 'M-4 -4 4 4M-4 4 4 -4',
  action: 'M-3.5 -3.5H3.5V3.5H-3.5z',
  violation: 'M0 -6V2M0 4.5V6',
};

export function shape(kind: WorldMark['kind']): string {
  return SHAPES[kind];
}

/** What fits of a leader's name, if the next mark is `distance` pixels after the leader's. */
export function nameUpTo(name: string, distance: number): string {
  const room = distance - SHAPES_PX;
  if (room < Math.min(MIN_NAME_PX, nameWidth(name, NAME_SIZE))) return '';
  return fittedNames([name], NAME_SIZE, room)[0] ?? '';
}

/** The terms, the cluster events and the time scale. */
export function axis(
  marks: readonly WorldMark[],
  span: Span,
  width: number,
  endMs: number,
  t: PanelStrings,
  starts: readonly TermStart[] = marks,
): TemplateResult {
  const x = scaleLinear([span.fromMs, span.toMs], [0, width]).clamp(true);
  const terms = termSpans(starts, Math.max(endMs, span.toMs)).filter(
    ({ fromMs, toMs }) => toMs > span.fromMs && fromMs < span.toMs,
  );
  const shown = marksInView(marks, span, width);
  const nameAt = (server: number, at: number) =>
    nameUpTo(t.serverName(server), (shown.find(({ x }) => x > at)?.x ?? width) - at);
  return svg`
    ${terms.map(({ term, fromMs, toMs }) => {
      const left = x(fromMs);
      const right = x(toMs);
      return svg`<rect class="span ${termTint(term)}" x=${left} y="0" width=${right - left} height="15"></rect>
        ${right - left > nameWidth(t.termShort(term), NAME_SIZE) + 6 ? svg`<text class="term" x=${left + 4} y="11.5">${t.termShort(term)}</text>` : ''}`;
    })}
    ${shown.map(
      ({
        mark,
        x: at,
      }) => svg`<g class="world ${mark.kind}" transform="translate(${at} 23)"><title>${t.happened(payloadOf(mark))}</title>
        <path d=${shape(mark.kind)}></path>
        ${mark.kind === 'leader' && mark.server !== null ? svg`<text x="7" y="4">${nameAt(mark.server, at)}</text>` : ''}</g>`,
    )}
    ${x
      .ticks(Math.max(2, width / TIMES_APART))
      .filter((time) => x(time) + nameWidth(t.diagram.tick(time), NAME_SIZE) / 2 <= width)
      .map(
        (time) =>
          svg`<g class="tick" transform="translate(${x(time)} 0)"><line y1="33" y2="37"></line><text y="47">${t.diagram.tick(time)}</text></g>`,
      )}
  `;
}

/** The scale of a history from a file: its own clock, or the positions of its events. */
export function fileAxis(imported: ImportedHistory, span: Span, width: number, t: PanelStrings): TemplateResult {
  const from = imported.fileTime(span.fromMs);
  const to = imported.fileTime(span.toMs);
  const x = scaleLinear([from, to], [0, width]);
  const ticks = x
    .ticks(Math.max(2, width / TIMES_APART))
    .filter((time) => Number.isInteger(time) && x(time) < width - 24);
  return svg`${ticks.map(
    (time) =>
      svg`<g class="tick" transform="translate(${x(time)} 0)"><line y1="17" y2="22"></line><text y="13">${imported.hasClock ? time : t.history.file.event(time)}</text></g>`,
  )}`;
}
