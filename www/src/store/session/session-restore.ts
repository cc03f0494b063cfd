import { condition } from '../../engine/argument-checks.js';
import * as is from '../../engine/arguments.js';
import { can } from '../../engine/run.js';
import { Cluster } from '../../engine.js';
import { readDisplay, withDisplay } from '../../scenario/presentation/display.js';
import type { AuthorMark } from '../author-marks.js';
import { MAX_BREAKPOINTS } from '../breakpoints/list.js';
import { isLoadFailure } from '../failure.js';
import type { StoredGoal } from '../live/stored-goals.js';
import { Arrival } from '../runs/arrival.js';
import type { BranchNotes } from '../runs/branches.js';
import { UndoStack } from '../runs/undo-stack.js';
import { findLesson, openSource, type Source } from '../sources/source.js';
import type { Store } from '../store.js';
import { findTab } from '../tabs.js';
import type { StackedRun } from '../ui-state.js';
import { type Session, type StoredRun, unplayable } from './session.js';
import { amount, count, objectWith, orNull, selection, validOr, words } from './stored-shapes.js';
import { goal, restoreUndo } from './stored-undo.js';

/** The maximum number of branches in a run. */
const MAX_BRANCHES = 1_000;
const MAX_MARKS = 10_000;
const MAX_STORED_GOALS = 10_000;

const longText = is.longText(is.MAX_JSON);
const source = objectWith<Source>({ text: longText, src: longText, breaks: longText }, []);
const branchNotes = objectWith<BranchNotes>(
  {
    names: is.list(objectWith({ 0: count, 1: is.text }), MAX_BRANCHES),
    deletions: is.list(is.list(count, MAX_BRANCHES), MAX_BRANCHES),
    hidden: is.list(count, MAX_BRANCHES),
    originals: is.list(objectWith({ 0: count, 1: count }), MAX_BRANCHES),
  },
  ['names', 'deletions'],
);
const mark = objectWith<AuthorMark>(
  { branch: count, step: count, timeMs: amount, caption: words, expect: condition, expectOff: condition },
  ['branch', 'step', 'timeMs'],
);
const marks = is.list(mark, MAX_MARKS);
const goals = is.list(objectWith<StoredGoal>({ branch: count, step: count, goal }), MAX_STORED_GOALS);
const event = orNull(objectWith<readonly [branch: number, event: number]>({ 0: count, 1: count }));
const reason = is.oneOf('found', 'file', 'preview', 'anew', 'other');

/** The runs of a stored session, opened. */
interface Restored {
  shown: StackedRun;
  stack: StackedRun[];
  /** The current run was too long to be stored, and starts over. */
  isRestarted: boolean;
  /** Restores the rest of the session. If another run is shown by now (`isShown` is false), its tab and speed stay. */
  apply(isShown: boolean): void;
}

/** Opens the runs of a session, leaving out any that is damaged. Throws if a download fails that they need. */
export async function restore({ runs, ...session }: Session, store: Store): Promise<Restored | null> {
  const stack: StackedRun[] = [];
  let isRestarted = false;
  for (const run of runs) {
    const opened = await openStoredRun(run, store);
    if (!opened && import.meta.hot) unplayable.push({ ...run, leftFor: run.leftFor ?? 'anew' });
    if (!opened) continue;
    stack.push(opened);
    isRestarted = run.recording === null && can(opened.run, 'cluster');
  }
  const shown = stack.pop();
  if (!shown) return null;
  const apply = (isShown: boolean) => {
    store.panels.fill(session.panels ?? {}, shown.run);
    if (isShown) {
      store.set({ speed: session.speed > 0 ? session.speed : store.state.speed, quorums: session.quorums === true });
      // Sessions of older versions may name `why`, a tab for explanations that is now part of Events.
      store.showTab(findTab(session.panel) ?? (session.panel === 'why' ? 'events' : 'inspect'));
      store.liveStore.breakpoints.onRunOpened(shown.run);
    }
    restoreBreakpoints(session, store, isShown && !isRestarted);
  };
  return { shown, stack, isRestarted, apply };
}

/** Hit counts hold only for the run in which they were counted. */
function restoreBreakpoints(session: Omit<Session, 'runs'>, store: Store, withHits: boolean): void {
  for (const breakpoint of validOr(
    is.list(objectWith<StoredBreakpoint>({}), MAX_BREAKPOINTS),
    session.breakpoints,
    [],
  )) {
    try {
      const id = store.liveStore.breakpoints.add(breakpoint.when, withHits ? validOr(count, breakpoint.hits, 0) : 0);
      store.liveStore.breakpoints.enable(id, breakpoint.enabled === true);
    } catch {
      // A damaged breakpoint is left out.
    }
  }
}

type StoredBreakpoint = Session['breakpoints'][number];

/** Opens a stored run in the state in which it was left. Returns `null` if it is damaged. */
export async function openStoredRun(kept: StoredRun, store: Store): Promise<StackedRun | null> {
  try {
    const from = source(kept.source, 'source');
    const loaded =
      kept.recording === null ? null : withDisplay(await Cluster.load(kept.recording), readDisplay(kept.display));
    if (loaded) await findLesson(loaded).catch(() => {});
    const run = loaded ?? (await openSource(from));
    const { servers } = run.frame().header;
    const selected = orNull(selection(servers));
    store.liveStore.branches.recall(run, validOr(branchNotes, kept.notes, { names: [], deletions: [] }));
    store.liveStore.storedMarks.set(run, validOr(marks, kept.marks, []));
    store.liveStore.stack.recent?.recall(run, kept.recent);
    const view = {
      focus: null,
      picked: null,
      selection: validOr(selected, kept.selection, null),
      explained: validOr(event, kept.explained, null),
      subject: validOr(selected, kept.subject, null),
      undo: loaded ? restoreUndo(kept, loaded, store.liveStore.branches) : new UndoStack(),
      arrival: new Arrival({ isStepped: kept.isStepped === true }),
      goals: validOr(goals, kept.goals, []),
    };
    const leftFor = validOr(reason, kept.leftFor, 'file');
    return { run, source: from, view, replacedBy: leftFor === 'anew' ? 'restart' : leftFor };
  } catch (error) {
    // A failed download does not mean that the run is damaged, so let the caller retry.
    if (isLoadFailure(error)) throw error;
    return null;
  }
}
