// Draws one row around y = 0, so that the page can move it as a whole.

import { countVoters, type VoterCount } from '../../model/cluster/majority.js';
import { hasServer, reveals } from '../../model/figure/highlight.js';
import { shapeOf, signOf } from '../../ui/cluster/server-shapes.js';
import { abridged } from '../../ui/graphics/abridge.js';
import { leadsOrCampaigns, type ServerFacts } from './facts.js';
import { drawBallots, drawLog } from './log.js';
import { flowNotes, NOTE_GAP, type Note, notesOf, widthOfNotes } from './notes.js';
import { type Pen, SMALL } from './pen.js';
import { ASIDE_GAP, LINE, type Plan, tierPx } from './plan.js';
import type { Step } from './step.js';
import { wordsOf } from './words.js';

const RADIUS = 13;

/** The middle of a row's log. */
export const logY = ({ isTiered, noteLines }: Plan): number => (isTiered ? 8 - (noteLines * LINE) / 2 : 0);

/** A server's shape with its name, around the origin. */
export function drawShape(pen: Pen, { initials }: Plan, { id, look, description }: ServerFacts): void {
  const { colour, outline } = description;
  const shape = shapeOf(look, look === 'leader' || look === 'candidate' ? 14.4 : RADIUS);
  const edge = {
    stroke: colour,
    strokeWidth: outline === 'thin' ? 1 : 1.4,
    dash: outline === 'dashed' ? [3, 3.3] : [],
  };
  if (outline === 'filled') pen.path(shape, { fill: colour });
  else
    pen.path(shape, outline === 'pale' ? { ...edge, fill: colour, fillOpacity: 0.12 } : { ...edge, fill: 'surface' });
  if (look === 'crashed') pen.path(signOf(look, RADIUS), { stroke: colour, strokeOpacity: 0.3, strokeWidth: 1.4 });
  const fill = outline === 'filled' ? 'on-role' : colour;
  pen.text(initials[id - 1] ?? '', 0, 0, { anchor: 'middle', isBold: true, fill });
}

/** The place of a server that joins later. */
export function drawAbsent(pen: Pen, { shapeX, whoX, width, measure, t }: Plan, id: number): void {
  pen.dot(shapeX, 0, RADIUS, { stroke: 'line', strokeWidth: 1.4 });
  pen.text(
    abridged(`${t.serverName(id)} · ${wordsOf(t).absent}`, (text) => measure(text, SMALL) <= width - whoX),
    whoX,
    0,
  );
}

export function drawRow(pen: Pen, step: Step, server: ServerFacts): void {
  const { plan, facts, pitch } = step;
  const { shapeX, whoX, namePx, isTiered, cellPx, width, measure } = plan;
  const { id, description } = server;
  const right = plan.logX + plan.logPx + plan.asidePx + plan.setsPx + 3;
  if (hasServer(facts.highlight, id))
    pen.box(shapeX - 20, 1 - pitch / 2, right - shapeX + 20, pitch - 2, 10, { fill: 'accent', fillOpacity: 0.1 });

  const y = logY(plan);
  const roleY = isTiered ? y - cellPx / 2 - 8 : -7;
  const term = wordsOf(plan.t).term(server.term);
  const isBold = leadsOrCampaigns(server);
  const fill = description.role === plan.t.role.follower ? 'ink' : description.colour;
  const roomPx = (isTiered ? width - whoX - measure(term, SMALL) - 7 : plan.whoPx - 2) - namePx;
  const role = abridged(description.role, (text) => measure(text, 12, isBold) <= roomPx);
  pen.text(plan.names[id - 1] ?? '', whoX, roleY, { size: 12, isBold: true, fill: 'ink' });
  const px = pen.text(role, whoX + namePx, roleY, { size: 12, isBold, fill });
  pen.text(term, isTiered ? whoX + namePx + px + 7 : whoX, isTiered ? roleY : 8);

  if (plan.hasLog) drawLog(pen, step, server, y);
  else if (isBold) drawBallots(pen, step, server, y);
  drawNotes(pen, step, server, roleY);
  for (const { voters, x } of voterColumns(step))
    if (voters.includes(id))
      pen.dot(x, y, 4.5, { fill: reveals(facts.highlight, 'configuration') ? 'accent' : 'muted' });
}

/** One column for each set of voters in the newest log's configuration. */
export function voterColumns({ plan, facts }: Step): (VoterCount & { x: number })[] {
  const sets = plan.hasVoters ? countVoters(facts.configuration, () => true) : [];
  const left = plan.logX + plan.logPx + plan.asidePx;
  return sets.map((set, i) => ({ ...set, x: left + ((i + 0.5) * plan.setsPx) / sets.length }));
}

function drawNotes(pen: Pen, { plan, facts }: Step, server: ServerFacts, roleY: number): void {
  const { logX, logPx, asidePx, noteLines, measure } = plan;
  const notes = notesOf(server, facts, plan);
  const write = (line: Note[], left: number, y: number) =>
    line.reduce((x, { text, fill }) => x + pen.text(text, x, y, { fill }) + NOTE_GAP, left);
  const writeAround = (x: number, px: number, y: number, limit: number) => {
    const lines = px > 12 ? flowNotes(notes, px, measure, limit) : [];
    for (const [i, line] of lines.entries()) write(line, x, y + (i - (lines.length - 1) / 2) * LINE);
  };
  const right = plan.width - 3;
  const tierRoom = right - logX - tierPx(server, plan);
  if (!plan.hasLog && !leadsOrCampaigns(server)) writeAround(logX, logPx + asidePx, logY(plan), plan.isTiered ? 1 : 2);
  else if (!plan.isTiered) writeAround(logX + logPx + ASIDE_GAP, asidePx - ASIDE_GAP, 0, 2);
  else if (noteLines > 0 && widthOfNotes(notes, measure) > tierRoom)
    writeAround(logX, right - logX, logY(plan) + (plan.cellPx + noteLines * LINE) / 2 + 1, noteLines);
  else if (tierRoom > 12) {
    // Here a state has no heading above it.
    const named = notes.map((note, i) =>
      i === 0 && note.isState && !plan.statePrefix
        ? { ...note, text: `${wordsOf(plan.t).applied}: ${note.text}` }
        : note,
    );
    const [line = []] = flowNotes(widthOfNotes(named, measure) <= tierRoom ? named : notes, tierRoom, measure, 1);
    write(line, right - widthOfNotes(line, measure), roleY);
  }
}
