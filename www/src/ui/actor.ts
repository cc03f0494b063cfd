import type { Run } from '../engine/run.js';
import type { Selection } from '../model/index.js';
import type { MenuContent } from './controls/menu.js';

/** Lets the user act on the stage of a run that takes no actions, for a page that carries them out itself. */
export interface Actor {
  canAct(): boolean;
  /** Whether the menu of a server, link or message has a move. */
  hasMoves?(run: Run, selection: Selection): boolean;
  menuOf(run: Run, selection: Selection): MenuContent | null;
  /** Takes the partitions that are drawn on the stage. */
  partitions?: { areOffered(): boolean; make(sides: number[][]): void };
}
