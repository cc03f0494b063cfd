import { atHead } from '../../engine/run.js';
import { isSpare } from '../../model/index.js';
import { asksForVoters, mostRows, tableHeight, USUAL_ROWS } from '../../panels/stage/voters/room.js';
import type { Scene } from './view.js';

/** The servers that have a place on a figure's ring from the start, and the height that stays free for the voter table. */
export function ringRoom({ run, story, highlight }: Scene, changesMembership: boolean): NonNullable<Scene['room']> {
  const rows = mostRows(run, story, asksForVoters(run, story, highlight));
  const { servers } = atHead(run).frame();
  return {
    servers: servers.filter((server) => changesMembership || !isSpare(server)).map(({ id }) => id),
    table: tableHeight(Math.max(rows, changesMembership ? USUAL_ROWS : 0)),
  };
}
