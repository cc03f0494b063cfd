import { atHead } from '../../../engine/run.js';
import { isSpare } from '../../../model/index.js';
import { asksForVoters, mostRows, tableHeight, USUAL_ROWS } from '../../../panels/stage/voters/room.js';
import type { Scene } from '../view.js';

/** The greatest height of a baked figure's ring. */
export const MAX_RING = 480;

/** What a figure's ring must have room for: all servers that ever join, and the height of the voter table. */
export function ringRoom({ run, story, highlight }: Scene, changesMembership: boolean): NonNullable<Scene['room']> {
  const rows = mostRows(run, story, asksForVoters(run, story, highlight));
  const { servers } = atHead(run).frame();
  return {
    servers: servers.filter((server) => changesMembership || !isSpare(server)).map(({ id }) => id),
    table: tableHeight(Math.max(rows, changesMembership ? USUAL_ROWS : 0)),
  };
}
