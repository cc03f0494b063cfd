import { asksForVoters, mostRows, tableHeight, USUAL_ROWS } from '../../../views/ring/voters/room.js';
import type { PosterMoment } from '../view.js';

/** The greatest height of a baked figure's ring. */
export const MAX_RING = 480;

/** What a figure keeps free during its whole story. */
export function ringRoom(
  { run, story, highlight }: PosterMoment,
  changesMembership: boolean,
): NonNullable<PosterMoment['room']> {
  const rows = mostRows(run, story, asksForVoters(run, story, highlight));
  return {
    rows: changesMembership ? run.frame().header.servers : 0,
    table: tableHeight(Math.max(rows, changesMembership ? USUAL_ROWS : 0)),
  };
}
