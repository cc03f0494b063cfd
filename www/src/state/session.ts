import { type Packed, sizeOf } from '../engine/transcript.js';
import type { Cluster } from '../engine.js';
import type { Selection } from '../model/index.js';
import type { BreakWhen } from '../model/breakpoints.js';
import type { AuthorNotes } from './author-state.js';
import type { Mark } from './author-marks.js';
import type { BranchNotes } from './branches.js';
import type { Panel } from '../playground/layout.js';
import type { Notes } from './panel-state.js';
import type { Sight } from '../playground/sight.js';
import type { Source } from './source.js';
import type { TrailNotes } from './undo-stack.js';
import type { Stay } from './run-stack.js';

/** A run as it is kept: the recording has the actions, the branches and the moment. */
export interface KeptRun {
  /** `null`: it is too long, and begins anew. */
  recording: Packed | null;
  source: Source;
  notes: BranchNotes;
  /** What was said about its moments while it was recorded. */
  marks?: Mark[];
  /** What was done to it, to be taken back. */
  trail?: TrailNotes;
  selection: Selection | null;
  explained: readonly [branch: number, event: number] | null;
  subject: Selection | null;
  /** What it was left for; `null` is the run that is shown. */
  leftFor: Stay['leftFor'] | null;
}

/** What survives a reload. */
export interface Session {
  /** What the page asked for. A page that asks for something else gets that. */
  origin: string;
  /** The runs that were left, oldest first, and at the end the one that is shown. */
  runs: KeptRun[];
  panel: Panel;
  speed: number;
  quorums: boolean;
  playing: boolean;
  breakpoints: { when: BreakWhen; enabled: boolean; hits?: number }[];
  author?: AuthorNotes;
  /** What the panels are at. */
  panels?: Record<string, Notes>;
}

/** Recordings that are kept are together no longer than this, in characters or bytes. */
export const MAX_SESSION = 16_000_000;

/** What a playground is at. */
export interface Present {
  /** What the page asked for. */
  origin: Source;
  shown: Omit<Stay, 'leftFor'>;
  stays: readonly Stay[];
  panels: Record<string, Notes>;
}

/** What of it is kept, and the runs that are too long for that. The one that is shown comes first, then the earliest. */
export function sessionOf({ origin, shown, stays, panels }: Present): { session: Session; tooLong: Cluster[] } {
  const { cluster, sight } = shown;
  const tooLong: Cluster[] = [];
  let room = MAX_SESSION;
  const kept = (run: Omit<Stay, 'leftFor'>, leftFor: Stay['leftFor'] | null): KeptRun[] => {
    const its = keptRun(run, leftFor, sight);
    if (sizeOf(its.recording) > room) {
      tooLong.push(run.cluster);
      return [];
    }
    room -= sizeOf(its.recording);
    return [its];
  };
  const [last = beginning(shown.source, origin)] = kept(shown, null);
  const session = {
    origin: originOf(origin),
    runs: [...stays.flatMap((stay) => kept(stay, stay.leftFor)), last],
    panel: sight.panel,
    speed: sight.speed,
    quorums: sight.quorums,
    playing: sight.playing,
    breakpoints: sight.breakpoints.list(cluster).map(({ when, enabled, hits }) => ({ when, enabled, hits })),
    author: sight.author.notes(),
    panels,
  };
  return { session, tooLong };
}

/** What a page asks for, to be compared. */
export function originOf(source: Source): string {
  return JSON.stringify(Object.entries(source).filter(([, value]) => value !== undefined));
}

/** The start of a run. The text that it was opened from may be as long as the run itself. */
function beginning(source: Source, origin: Source): KeptRun {
  const isShort = (source.text?.length ?? 0) <= MAX_SESSION;
  const notes = { names: [], deletions: [] };
  const nothing = { selection: null, explained: null, subject: null, leftFor: null };
  return { recording: null, source: isShort ? source : origin, notes, ...nothing };
}

function keptRun(
  { cluster, source, sight }: Omit<Stay, 'leftFor'>,
  leftFor: Stay['leftFor'] | null,
  { branches, author }: Sight,
): KeptRun & { recording: Packed } {
  const { selection, explained, subject, trail } = sight;
  return {
    recording: cluster.pack(),
    source,
    notes: branches.notes(cluster),
    marks: author.marksOf(cluster),
    trail: trail.notes(),
    selection,
    explained,
    subject,
    leftFor,
  };
}
