// Places a row's label and notes at one step. Each y is relative to the centre of the row.

import { type Facts, leadsOrCampaigns, type ServerFacts } from '../facts/facts.js';
import type { Note } from '../facts/notes.js';
import { wordsOf } from '../strings.js';
import { NOTES_GAP_PX, RIGHT_MARGIN_PX } from './horizontal.js';
import { oneLineLabelPx } from './labels.js';
import { flowNotes, MAX_NOTE_LINES, rowNotes, widthOfNotes } from './notes.js';
import type { Plan } from './plan.js';
import { KEPT_PX } from './vertical.js';
import { LINE_PX } from './view.js';

export interface NoteLine {
  notes: Note[];
  x: number;
  y: number;
}

/** The room for notes: lines from `x` on, which are centred on `y`. */
interface NoteBox {
  x: number;
  y: number;
  px: number;
  maxLines: number;
}

/** The two lines of a label beside the log. */
export const BESIDE_LABEL_Y = { role: -7, term: 8 };
/** From the top of a stacked log to the centre of its label, and from its bottom to its notes. */
const STACKED_GAP_PX = { label: 8, notes: 1 };
/** Less room than this holds no note. */
const MIN_ROOM_PX = 12;

export const roleYOf = ({ fit, vertical }: Plan): number =>
  fit.isStacked ? vertical.logY - vertical.cellPx / 2 - STACKED_GAP_PX.label : BESIDE_LABEL_Y.role;

export function placeNotes(plan: Plan, facts: Facts, server: ServerFacts): NoteLine[] {
  const { fit, content, horizontal, vertical } = plan;
  const { logX, logPx } = horizontal;
  const notes = rowNotes(server, facts, plan, fit.statePrefix);
  // In a story without a log, a server that has no ballots has its notes in their place.
  if (!content.hasLog && !leadsOrCampaigns(server)) {
    const maxLines = fit.isStacked ? 1 : MAX_NOTE_LINES;
    return fillBox(plan, notes, { x: logX, y: vertical.logY, px: logPx + fit.notesPx, maxLines });
  }
  if (fit.isStacked) return placeStacked(plan, server, notes);
  const column = { x: logX + logPx + NOTES_GAP_PX, y: 0, px: fit.notesPx - NOTES_GAP_PX, maxLines: MAX_NOTE_LINES };
  return fillBox(plan, notes, column);
}

/** The notes of a stacked row stand right of its label. If they do not fit there, they use the plan's lines below the log. */
function placeStacked(plan: Plan, server: ServerFacts, notes: Note[]): NoteLine[] {
  const { view, labels, fit, horizontal, vertical } = plan;
  const right = view.width - RIGHT_MARGIN_PX;
  const besideLabelPx = right - horizontal.logX - oneLineLabelPx(server, labels, view);
  const belowLog = {
    x: horizontal.logX,
    y:
      vertical.logY +
      (vertical.cellPx + fit.noteLines * LINE_PX) / 2 +
      STACKED_GAP_PX.notes +
      KEPT_PX[plan.content.kept],
    px: right - horizontal.logX,
    maxLines: fit.noteLines,
  };
  const fitsBesideLabel = (some: Note[]) => widthOfNotes(some, view) <= besideLabelPx;
  const labelled = withStateLabel(plan, notes);
  if (fit.noteLines > 0 && !fitsBesideLabel(labelled)) {
    if (flowNotes(labelled, belowLog.px, view).length <= fit.noteLines) return fillBox(plan, labelled, belowLog);
    if (!fitsBesideLabel(notes)) return fillBox(plan, notes, belowLog);
  }
  if (besideLabelPx <= MIN_ROOM_PX) return [];
  const [line = []] = flowNotes(fitsBesideLabel(labelled) ? labelled : notes, besideLabelPx, view, 1);
  return [{ notes: line, x: right - widthOfNotes(line, view), y: roleYOf(plan) }];
}

/** A stacked row has no heading above its applied values, so the first one says what it is. */
function withStateLabel({ view, fit }: Plan, notes: Note[]): Note[] {
  if (fit.statePrefix) return notes;
  const first = notes.find(({ kind }) => kind === 'state');
  return notes.map((note) => (note === first ? { ...note, text: `${wordsOf(view.t).applied}: ${note.text}` } : note));
}

function fillBox({ view }: Plan, notes: Note[], { x, y, px, maxLines }: NoteBox): NoteLine[] {
  const lines = px > MIN_ROOM_PX ? flowNotes(notes, px, view, maxLines) : [];
  return lines.map((line, i) => ({ notes: line, x, y: y + (i - (lines.length - 1) / 2) * LINE_PX }));
}
