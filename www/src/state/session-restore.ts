import * as is from '../engine/arguments.js';
import { condition } from '../engine/shapes.js';
import { Cluster } from '../engine.js';
import type { AuthorNotes } from './author-state.js';
import type { Mark } from './author-marks.js';
import type { BranchNotes } from './branches.js';
import { MAX_BREAKPOINTS } from './breakpoints.js';
import { isMissing } from './failure.js';
import { amount, count, having, orNull, scenario, selection, words } from './stored-shapes.js';
import { PANELS, type Panel } from '../playground/layout.js';
import type { KeptRun, Session } from './session.js';
import type { Sight } from '../playground/sight.js';
import { openSource, type Source } from './source.js';
import { type Done, MAX_DEEDS, type Moment, Trail, type TrailNotes, type Undone } from './undo-stack.js';
import type { Stay } from './run-stack.js';

/** Most branches that a run has. */
const MAX_BRANCHES = 1_000;
const MAX_MARKS = 10_000;

const long = is.longText(is.MAX_JSON);
const source = having<Source>({ text: long, src: long, breaks: long }, []);
const branchNotes = having<BranchNotes>({
  names: is.list(having({ 0: count, 1: is.text }), MAX_BRANCHES),
  deletions: is.list(is.list(count, MAX_BRANCHES), MAX_BRANCHES),
});
const mark = having<Mark>(
  { branch: count, step: count, timeMs: amount, caption: words, expect: condition, expectOff: condition },
  ['branch', 'step', 'timeMs'],
);
const marks = is.list(mark, MAX_MARKS);
const author = having<AuthorNotes>({ draft: orNull(scenario), text: orNull(long), isRecording: is.boolean });
const moment = having<Moment>({ branch: count, step: count }, ['branch', 'step']);
const done = { before: moment, branch: count };
const trail = having<TrailNotes>(
  {
    done: is.list(having<Done>(done, ['before', 'branch']), MAX_DEEDS),
    undone: is.list(having<Undone>({ ...done, after: moment }), MAX_DEEDS),
  },
  ['done', 'undone'],
);
const event = orNull(having<readonly [branch: number, event: number]>({ 0: count, 1: count }));
const reason = is.oneOf('found', 'file', 'preview', 'anew', 'other');

/** What there is again of a session. */
interface Reopened {
  shown: Stay;
  stays: Stay[];
  /** The run that is shown was too long to be kept, and begins anew. */
  isAnew: boolean;
  /**
   * Brings back what was not about a run, and how the reader looked at the shown one if it `isShown`. Where another run is, what the
   * reader has written or set since stays.
   */
  goOn(isShown: boolean): void;
}

/** The runs of a session; throws if a download failed that they need. What is damaged or cannot be opened any more, as after an update, is left out. */
export async function reopen({ runs, ...session }: Session, sight: Sight): Promise<Reopened | null> {
  const speed = session.speed > 0 ? session.speed : sight.speed;
  const quorums = session.quorums !== false;
  const looks = { ...sight, speed, quorums, picked: null };
  const stays: Stay[] = [];
  let isAnew = false;
  for (const run of runs) {
    const stay = await openKept(run, looks);
    if (!stay) continue;
    stays.push(stay);
    isAnew = run.recording === null;
  }
  const shown = stays.pop();
  if (!shown) return null;
  const goOn = (isShown: boolean) => {
    if (isShown) Object.assign(sight, { speed, quorums, panel: panelOf(session) });
    // What was counted was counted in that run.
    if (isShown) sight.breakpoints.meet(shown.cluster);
    if (isShown || isIdle(sight)) bringBack(session, sight, isShown && !isAnew);
  };
  return { shown, stays, isAnew, goOn };
}

/** Nobody has written anything here. */
function isIdle({ author: { draft, text, isRecording } }: Sight): boolean {
  return draft === null && text === null && !isRecording;
}

/** Brings back what was written about another run, unless something else is there by now. */
export function bringDraft(notes: AuthorNotes, sight: Sight): void {
  const { draft, text } = sound(author, notes, sight.author.notes());
  if (isIdle(sight)) Object.assign(sight.author, { draft, text });
}

function panelOf({ panel }: Pick<Session, 'panel'>): Panel {
  return PANELS.find((one) => one === panel) ?? 'inspect';
}

/** The draft of the author, and where a run is to stop. */
function bringBack(session: Omit<Session, 'runs'>, sight: Sight, counts: boolean): void {
  const { draft, text, isRecording } = sound(author, session.author, sight.author.notes());
  Object.assign(sight.author, { draft, text, isRecording });
  for (const breakpoint of sound(is.list(having<Kept>({}), MAX_BREAKPOINTS), session.breakpoints, [])) {
    try {
      const id = sight.breakpoints.add(breakpoint.when, counts ? sound(count, breakpoint.hits, 0) : 0);
      sight.breakpoints.enable(id, breakpoint.enabled === true);
    } catch {
      // One that makes no sense stops nothing.
    }
  }
}

type Kept = Session['breakpoints'][number];

/** A run as it was left; `null`: it cannot be opened. */
async function openKept(run: KeptRun, looks: Sight): Promise<Stay | null> {
  try {
    const from = source(run.source, 'source');
    const cluster = run.recording === null ? await openSource(from) : await Cluster.load(run.recording);
    const { servers } = cluster.frame().header;
    const selected = orNull(selection(servers));
    looks.branches.recall(cluster, sound(branchNotes, run.notes, { names: [], deletions: [] }));
    looks.author.setMarks(cluster, sound(marks, run.marks, []));
    const sight = {
      ...looks,
      selection: sound(selected, run.selection, null),
      explained: sound(event, run.explained, null),
      subject: sound(selected, run.subject, null),
      trail: new Trail(sound(trail, run.trail, undefined)),
    };
    return { cluster, source: from, sight, leftFor: sound(reason, run.leftFor, 'file') };
  } catch (error) {
    // Nothing is wrong with the run.
    if (isMissing(error)) throw error;
    return null;
  }
}

/** What was kept, or what there is without it if it is damaged or absent. */
function sound<T>(check: is.Check<T>, kept: unknown, otherwise: T): T {
  try {
    return check(kept, 'session');
  } catch {
    return otherwise;
  }
}
