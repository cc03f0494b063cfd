import type { Selection } from '../analysis/index.js';
import type { Run } from '../engine/run.js';
import type { MenuContent } from './controls/menu.js';

/** Supplies the menus and partitions of the ring for a run that cannot take actions. The page then carries out the user's moves itself. */
export interface Actor {
  canAct(): boolean;
  /** Whether the menu of a server, link or message has a move. */
  hasMoves?(run: Run, selection: Selection): boolean;
  menuOf(run: Run, selection: Selection): MenuContent | null;
  /** Takes the partitions that are drawn in the ring. */
  partitions?: { areOffered(): boolean; make(sides: number[][]): void };
}
