import type { SourceAnchor } from '../../analysis/algorithm/anchors.js';
import type { HistoryFile } from '../../analysis/clients/history-file.js';
import type { Preset } from '../../analysis/cluster/presets.js';
import type { Action, Selection } from '../../analysis/index.js';
import type { MembershipGoal } from '../../analysis/membership-request.js';
import type { Sheet } from '../../analysis/sandbox.js';
import type { StagingMove } from '../../analysis/staging-move.js';
import type { Selected } from '../selection.js';
import type { Tab, TabSet } from '../tabs.js';
import type { BreakpointCommand } from './breakpoint-command.js';
import type { ChaosCommand } from './chaos-command.js';
import type { ExplorerCommand } from './explorer-command.js';
import type { FigureCommand } from './figure-command.js';
import type { OpenScenarioCommand } from './found-run.js';
import type { ShareCommand } from './share-command.js';

/** Every command that a view or a key can dispatch, with the type of its argument. */
export interface Commands {
  act: Action;
  /** Mends all links of a server. */
  reconnect: number;
  /** Make leader, Replicate only here or Split vote. With `crashesLeader`, an ordinary crash precedes the move. */
  stagingMove: StagingMove & { crashesLeader?: boolean };
  select: Selection;
  /** Draws the reason behind something, or closes that drawing. */
  focus: Selected | null;
  seekStep: number;
  /** Goes to the step just before a move. */
  rewind: number;
  playFromStart: undefined;
  seekTime: number;
  /** A place on the axis of the run's story. */
  seekStory: number;
  /** The number of a caption, or a time such as `1200ms`. */
  moment: string;
  togglePlay: undefined;
  /** Number of steps; negative goes back. */
  step: number;
  /** One press of Step or Back. In the Sandbox it skips the steps that show nothing. */
  stepOnce: 1 | -1;
  /** One press of Next change or Previous change. */
  stepToChange: 1 | -1;
  /** Go to the last recorded step, or to the first breakpoint on the way. */
  end: undefined;
  speed: number;
  /** Write what the client's form says. */
  write: undefined;
  /** Open a sheet of the toolbar, or close it. */
  sheet: Sheet | null;
  traffic: boolean;
  addServer: undefined;
  /** Begin a membership change; `null` stops one. */
  membership: MembershipGoal | null;
  preset: Preset;
  /** Start the run again with spare servers, or with other options. */
  restartWith: 'spares' | { electionTimeoutMs: [number, number] };
  fork: undefined;
  /** Go to the moment before the user's last action, and forward again. */
  undo: undefined;
  redo: undefined;
  branch: number;
  /** Show a moment of a branch. */
  goTo: { branch: number; step: number };
  renameBranch: { branch: number; name: string };
  /** Delete a branch and all that left it. */
  deleteBranch: number;
  /** Take the latest deletion back. */
  restoreBranch: undefined;
  /** Lay another branch beside the one that is shown; `null` ends the comparison. */
  compareBranch: number | null;
  breakpoint: BreakpointCommand;
  /** Play at full speed to the next hit: of this breakpoint, or of any that is enabled. */
  runToNext: number | null;
  /** Go to the next mark of the scrubber, or to the one before. */
  mark: 1 | -1;
  /** Show why an event happened; `null` closes the explanation. */
  explain: number | null;
  /** Repeat a step in the browser's debugger. It stops at `place`, or else at the line that decided the event or the step. */
  debug: { event: number; place?: SourceAnchor | undefined } | { step: number };
  /** Show why something is as it is; `null` asks why nothing happens. */
  why: Selection | null;
  /** Servers picked for one side of a partition; `null` leaves the mode. */
  pick: number[] | null;
  /** Choose the link between two servers and go on in its form. */
  editLink: { a: number; b: number };
  /** Pause, and put the list of messages in flight first in Inspect. */
  listMessages: undefined;
  /** Show or hide the quorums of the last election and commit. */
  quorums: boolean;
  reset: undefined;
  /** Begin the experiment again with the rule that it is about on or off. */
  tryRule: boolean;
  /** Open a variant of the lesson's scenario, or its main run. */
  variant: string | undefined;
  /** Start or stop the consistency check of the client history. */
  checkHistory: boolean;
  /** Open a recording, a scenario, a trace or a client history. */
  openFiles: readonly File[];
  /** Show a file in the history tab; `null` returns to the run's history. */
  historyFile: HistoryFile | null;
  /** What is compared with the metrics of the run: `branch:ID`, the id of a pinned run, or nothing. */
  overlay: string;
  /** How long a window of the metrics is; 0: whatever fits. */
  metricsWindow: number;
  /** Keep the metrics of this run. */
  pin: undefined;
  chaos: ChaosCommand;
  explorer: ExplorerCommand;
  /** Show a run that was found; the present one is kept for the way back. */
  openScenario: OpenScenarioCommand;
  back: undefined;
  /** Close the notice that leads back to the previous run. That run is still kept. */
  closeBackNotice: undefined;
  share: ShareCommand;
  /** Save what a view shows. */
  figure: FigureCommand;
  /** Open a tab, in whichever layout has it. */
  showPanel: Tab;
  /** Open the tab of a layout that was open last. */
  showLayout: TabSet;
  /** Open or close the share dialog. */
  sharing: boolean;
  help: boolean;
  /** Go to a step of the tour; `null` ends it. */
  tour: number | null;
}

/** One command with its argument. */
export type Command = { [K in keyof Commands]: { name: K; detail: Commands[K] } }[keyof Commands];

/** The DOM event that carries a `Command` from a view to the shell. */
export const COMMAND_EVENT = 'raft-command';
