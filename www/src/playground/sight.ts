import type { Selection } from '../model/index.js';
import { Desk } from '../state/author-state.js';
import { BranchBook } from '../state/branches.js';
import { Breakpoints } from '../state/breakpoints.js';
import type { Panel } from './layout.js';
import { Trail } from '../state/undo-stack.js';

/** What the panes show besides the state of the cluster. */
export interface Sight {
  selection: Selection | null;
  picked: ReadonlySet<number> | null;
  /** The ring shows the quorums of the last election and commit. */
  quorums: boolean;
  /** Branch and id of the event that is being explained. */
  explained: readonly [branch: number, event: number] | null;
  /** What was asked about, if it was no event. */
  subject: Selection | null;
  panel: Panel;
  playing: boolean;
  speed: number;
  /** A quiet stretch passes faster than `speed`. */
  hurrying: boolean;
  compact: boolean;
  still: boolean;
  branches: BranchBook;
  breakpoints: Breakpoints;
  trail: Trail;
  author: Desk;
}

export function newSight(given: Pick<Sight, 'speed' | 'compact' | 'still'>): Sight {
  return {
    ...given,
    ...ofNewRun(),
    quorums: true,
    panel: 'inspect',
    hurrying: false,
    branches: new BranchBook(),
    breakpoints: new Breakpoints(),
    author: new Desk(),
  };
}

/** What a run begins with. */
export function ofNewRun(): Pick<Sight, 'selection' | 'picked' | 'explained' | 'subject' | 'playing' | 'trail'> {
  const trail = new Trail();
  return { selection: { kind: 'server', id: 1 }, picked: null, explained: null, subject: null, playing: false, trail };
}
