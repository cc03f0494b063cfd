import type { BreakWhen } from '../../analysis/events/breakpoints.js';
import type { Selection } from '../../analysis/index.js';
import { type Packed, sizeOf } from '../../engine/formats/transcript.js';
import { can, type Run } from '../../engine/run.js';
import { type Display, displayOf } from '../../scenario/presentation/display.js';
import type { AuthorMark } from '../author-marks.js';
import type { StoredGoal } from '../live/stored-goals.js';
import type { Notes } from '../panel-state.js';
import type { BranchNotes } from '../runs/branches.js';
import type { UndoNotes } from '../runs/undo-stack.js';
import type { Source } from '../sources/source.js';
import type { Store } from '../store.js';
import type { StackedRun } from '../ui-state.js';

/** A run in its stored form. The recording has the actions, all branches, also hidden ones, and the current moment. */
export interface StoredRun {
  /** `null`: it is opened from its source again, because it is too long or has no engine. */
  recording: Packed | null;
  source: Source;
  notes: BranchNotes;
  display?: Display;
  /** The captions and assertions of the Author tab of release 0.2.0 or earlier. */
  marks?: AuthorMark[];
  undo?: UndoNotes;
  /** The undo stack of release 0.1.17 or earlier. */
  trail?: unknown;
  /** As in `UndoStack`. */
  takenBack?: number | undefined;
  /** As in `Arrival`. */
  isStepped?: boolean;
  /** The membership changes that the user has asked for in release 0.1.15 or earlier. */
  goals?: readonly StoredGoal[];
  selection: Selection | null;
  explained: readonly [branch: number, event: number] | null;
  subject: Selection | null;
  /** The stored form of `StackedRun.replacedBy`: `anew` stands for `restart`, and `null` marks the current run. */
  leftFor: 'found' | 'file' | 'preview' | 'anew' | 'other' | null;
  /** On the site: its entry in the list of recent runs. */
  recent?: unknown;
}

/** The scenario that was being written in the Author tab of release 0.2.0 or earlier. */
export interface StoredDraft {
  draft?: unknown;
  /** Its JSON, if the user typed that. */
  text?: unknown;
}

/** What survives a reload. */
export interface Session {
  /** The source that the page asked for, as a key. The session is restored only if the page asks for the same again. */
  origin: string;
  /** The runs that were left, oldest first, and at the end the one that is shown. */
  runs: StoredRun[];
  /** The open tab. A name that is not a tab opens the default one. */
  panel: string;
  speed: number;
  quorums: boolean;
  playing: boolean;
  breakpoints: { when: BreakWhen; enabled: boolean; hits?: number }[];
  author?: StoredDraft;
  /** The state of the panels. */
  panels?: Record<string, Notes>;
}

/** A session as it is read from storage. */
export interface StoredSession extends Session {
  /** The tab's id, the page's path and the playground's name, with spaces between them. */
  key: string;
  /** When it was written. */
  at: number;
}

/** With `npm run dev`: stored runs that the edited engine cannot replay. They stay stored for the next engine. */
export const unplayable: StoredRun[] = [];

/** The most that the stored recordings may take together, in characters or bytes. */
export const MAX_SESSION = 16_000_000;

/**
 * Builds the session to store, and lists the runs that are too long for it. Space goes to the current run first, and
 * then to the others, oldest first.
 */
export function buildSession(store: Store, origin: Source, shown: StackedRun): { session: Session; tooLong: Run[] } {
  const { state, panels } = store;
  const { breakpoints } = store.liveStore;
  const tooLong: Run[] = [];
  let room = MAX_SESSION;
  const storeIfItFits = (stacked: StackedRun, replacedBy: StackedRun['replacedBy'] | null): StoredRun[] => {
    const stored = toStoredRun(stacked, replacedBy, store);
    const size = sizeOf(stored.recording ?? stored.source.file ?? stored.source.text ?? '');
    if (size > room) {
      tooLong.push(stacked.run);
      return [];
    }
    room -= size;
    return [stored];
  };
  const [last = toRestartedRun(shown.source, origin)] = storeIfItFits(shown, null);
  const session = {
    origin: originKey(origin),
    runs: [
      ...(import.meta.hot ? unplayable : []),
      ...state.stack.flatMap((run) => storeIfItFits(run, run.replacedBy)),
      last,
    ],
    panel: state.tab,
    speed: state.speed,
    quorums: state.quorums,
    playing: state.playing,
    breakpoints: breakpoints
      .list(shown.run)
      .filter(({ scripted }) => !scripted)
      .map(({ when, enabled, hits }) => ({ when, enabled, hits })),
    panels: panels.collect(shown.run),
  };
  return { session, tooLong };
}

/**
 * A key for comparing two sources. It leaves out the preset, because sessions of older versions have none and must
 * still open. It leaves out `allow`, which changes no run.
 */
export function originKey(source: Source): string {
  return JSON.stringify(
    Object.entries(source).filter(([key, value]) => value !== undefined && key !== 'preset' && key !== 'allow'),
  );
}

/** The inverse of `originKey`. It is empty if the key is damaged. */
export function originOf(key: string): Source {
  try {
    return Object.fromEntries(JSON.parse(key));
  } catch {
    return {};
  }
}

/**
 * The stored form of a run that is too long to store, and will start over. If its source text is too long as well, the
 * page's own source is stored instead.
 */
function toRestartedRun(source: Source, origin: Source): StoredRun {
  const isShort = (source.text?.length ?? 0) <= MAX_SESSION;
  const notes = { names: [], deletions: [] };
  const nothing = { selection: null, explained: null, subject: null, leftFor: null };
  return { recording: null, source: isShort ? source : origin, notes, ...nothing };
}

/** The stored form of one run, or `null` if it is too long. */
export function storedRunOf(stacked: StackedRun, store: Store): StoredRun | null {
  const stored = toStoredRun(stacked, null, store);
  return sizeOf(stored.recording ?? '') > MAX_SESSION ? null : stored;
}

function toStoredRun(
  { run, source, view }: StackedRun,
  replacedBy: StackedRun['replacedBy'] | null,
  { liveStore: { branches, storedMarks, stack } }: Store,
): StoredRun {
  const { selection, explained, subject, undo, arrival, goals } = view;
  return {
    recording: can(run, 'cluster') ? run.transcript.pack() : null,
    source,
    notes: branches.notes(run),
    display: displayOf(run),
    marks: storedMarks.get(run) ?? [],
    undo: undo.notes(),
    takenBack: undo.takenBack,
    isStepped: arrival.isStepped,
    goals,
    selection,
    explained,
    subject,
    leftFor: replacedBy === 'restart' ? 'anew' : replacedBy,
    ...(stack.recent && { recent: stack.recent.entryOf(run) }),
  };
}
