import type { HistoryFile } from '../analysis/clients/history-file.js';
import type { TypedWrite } from '../analysis/clients/next-write.js';
import type { Selection, Words } from '../analysis/index.js';
import type { Sheet } from '../analysis/sandbox.js';
import type { Run } from '../engine/run.js';
import { type Highlight, NO_HIGHLIGHT } from '../scenario/presentation/highlight.js';
import type { StoredGoal } from './live/stored-goals.js';
import { Arrival } from './runs/arrival.js';
import { UndoStack } from './runs/undo-stack.js';
import type { Selected } from './selection.js';
import type { Source } from './sources/source.js';
import type { Store } from './store.js';
import type { Tab, TabSet } from './tabs.js';

/** The part of the UI state that belongs to one run. */
export interface RunView {
  selection: Selection | null;
  /** What the user selected last. Unlike `selection`, it can also be a log entry or an event. `null` in a new run. */
  focus: Selected | null;
  /** Servers picked for one side of a partition, while that mode lasts. */
  picked: ReadonlySet<number> | null;
  /** Branch and id of the event that is being explained. */
  explained: readonly [branch: number, event: number] | null;
  /** The server, message or link that is being explained. */
  subject: Selection | null;
  undo: UndoStack;
  arrival: Arrival;
  /** The membership changes that a session of an earlier release has brought. New ones are notes of the run. */
  goals: readonly StoredGoal[];
}

/** A run that was left for another one. The user can go back to it. */
export interface StackedRun {
  run: Run;
  source: Source;
  view: RunView;
  /** What replaced it. */
  // Only a stored session has `preview`.
  replacedBy: 'found' | 'file' | 'preview' | 'restart' | 'other';
  /** The tab that was open. */
  tab?: Tab;
  /** The user has closed the notice that leads back to it. */
  isNoticeClosed?: boolean;
}

/** Why there is no run to show. */
export interface Fatal {
  kind: 'panic' | 'load';
  error: unknown;
  /** The translated message, if the store's own strings cannot translate this error. */
  text?: string;
  /** JSON for a bug report; empty unless the engine panicked. */
  report: string;
}

/** Everything that panels show besides the run itself. */
export interface UiState extends RunView {
  tab: Tab;
  /** For each layout, the tab that was open last. */
  lastTabs: Readonly<Record<TabSet, Tab>>;
  /** The Events tab shows an explanation. */
  asksWhy: boolean;
  /** The Events tab lists the user's actions. */
  showsActions: boolean;
  /** The ring shows the quorums of the last election and commit. */
  quorums: boolean;
  /** What the views highlight. */
  highlight: Highlight;
  /** In a lesson with tabs: the view that is always shown. */
  mainView: string | null;
  /** On the site's lesson pages only: before Start, before an unanswered question, or elsewhere. */
  lessonPage: 'opening' | 'question' | 'steps' | null;
  /** In a lesson with tabs: whether the Algorithm panel is open. */
  showsAlgorithm: boolean;
  /** The "Debug this" button has moved the run to the step that is being debugged, and will move it back. */
  isDebugging: boolean;
  sheet: Sheet | null;
  /** What the user has typed into the toolbar's request form. Write and Read use it, in the toolbar and in a server's menu. */
  typedWrite: TypedWrite;
  /** A client makes requests while the run plays. */
  traffic: boolean;
  /** The history tab shows this file in place of the run's history. */
  historyFile: HistoryFile | null;
  sharing: boolean;
  /** A text that could not be put on the clipboard, and is shown instead. */
  uncopied: string | null;
  help: boolean;
  /** The step of the tour that is shown. */
  tour: number | null;
  playing: boolean;
  speed: number;
  /** An idle stretch is being played faster than `speed`. */
  isSkippingIdle: boolean;
  /** The second run of a figure that compares two. */
  compared: Store | null;
  /** The page that opens links. */
  home: URL | null;
  /** The user prefers reduced motion. */
  still: boolean;
  /** The user has used a control, a key or a link of this element. Until then, a figure announces nothing. */
  isUsed: boolean;
  /** With `retry`, the notice reports a failed download, and has a button that repeats it. */
  notice: { text: string; problem: boolean; isDebugAdvice?: boolean; retry?(): void };
  /** Whether the text below the cluster is on the screen, so that it can show advice on debugging. */
  isSentenceInView: boolean;
  /** A line of text above the transport. Unlike a notice, it stays for as long as a mode is on. */
  banner: { text: Words; action?: { text: Words; run(): void } } | null;
  fatal: Fatal | null;
  /** The runs that were left, the latest one last. */
  stack: readonly StackedRun[];
}

export function newRunView(): RunView {
  return {
    selection: { kind: 'server', id: 1 },
    focus: null,
    picked: null,
    explained: null,
    subject: null,
    undo: new UndoStack(),
    arrival: new Arrival(),
    goals: [],
  };
}

export function runViewOf({ selection, focus, picked, explained, subject, undo, arrival, goals }: RunView): RunView {
  return { selection, focus, picked, explained, subject, undo, arrival, goals };
}

export function initialState(): UiState {
  return {
    ...newRunView(),
    tab: 'inspect',
    lastTabs: { sandbox: 'inspect', lab: 'diagram' },
    asksWhy: false,
    showsActions: false,
    quorums: false,
    highlight: NO_HIGHLIGHT,
    mainView: null,
    lessonPage: null,
    showsAlgorithm: false,
    isDebugging: false,
    sheet: null,
    typedWrite: {},
    traffic: false,
    historyFile: null,
    sharing: false,
    uncopied: null,
    help: false,
    tour: null,
    playing: false,
    speed: 1,
    isSkippingIdle: false,
    compared: null,
    home: null,
    still: false,
    isUsed: false,
    notice: { text: '', problem: false },
    isSentenceInView: false,
    banner: null,
    fatal: null,
    stack: [],
  };
}
