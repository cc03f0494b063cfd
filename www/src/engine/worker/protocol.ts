// The messages between the page and the worker. Both come from one build, so there is no version.

import type {
  CounterexampleView,
  Diagnosis,
  ExplorerProgress,
  HistoryCheck,
  HistoryReport,
  Level,
  LogsAnalysis,
  ParsedHistory,
  PlayedScenario,
  ReplayReport,
  RuleName,
  Run,
  ShrinkProgress,
  ShrunkFailure,
  Style,
  SweepResult as TrialResult,
} from '../../generated/workshop-glue.js';
import type { Failure } from '../error.js';

/** The arguments, progress and result of each task. Documents are passed as text or as a Blob. */
export interface Tasks {
  check: { args: HistoryInput & Depth; progress: CheckProgress; result: HistoryReport };
  readHistory: { args: HistoryInput; progress: never; result: ParsedHistory };
  checkRun: { args: { recording: string | Blob } & Depth; progress: CheckProgress; result: HistoryReport };
  checkAnswers: { args: { recording: string | Blob }; progress: never; result: HistoryCheck };
  export: { args: { recording: string | Blob; format: string }; progress: never; result: Blob };
  replay: { args: { trace: string | Blob }; progress: never; result: ReplayReport };
  play: { args: { scenario: string; maxSteps: number }; progress: PlayProgress; result: PlayedScenario };
  runs: { args: { scenario: string }; progress: never; result: Run[] };
  logs: { args: { text: string; budget: number | undefined }; progress: never; result: LogsAnalysis };
  sweep: {
    args: {
      seeds: [first: number, end: number];
      styles: Style[];
      without: RuleName[];
      faultRates: string;
      guided: boolean;
      diagnose: boolean;
    };
    progress: SweepProgress;
    result: SweepSummary;
  };
  explore: {
    args: { config: string; maxStates: number };
    progress: ExplorerProgress;
    result: Exploration;
  };
  shrink: {
    args: {
      style: Style;
      seed: number;
      without: RuleName[];
      faultRates: string;
      guided: boolean;
      diagnose: boolean;
      maxRuns: number;
    };
    progress: ShrinkProgress;
    result: ShrunkFailure;
  };
}

export type TaskName = keyof Tasks;

/** A history file, and what overrides its header. */
export interface HistoryInput {
  history: string | Blob;
  /** As JSON. */
  initial: string | undefined;
  model: string | undefined;
  nilMatchesAny: boolean | undefined;
}

/** The level and the budget of a consistency check. */
interface Depth {
  level: Level | undefined;
  budget: number | undefined;
}

export interface CheckProgress {
  /** Levels that are decided. */
  decided: number;
}

export interface PlayProgress {
  steps: number;
}

/** The result of one trial. */
export interface SweepResult extends TrialResult {
  /** What a failure means, if the sweep has `diagnose`. */
  diagnosis?: Diagnosis;
}

export interface SweepProgress {
  /** Trials that are done. */
  done: number;
  total: number;
  /** How many of them failed. */
  failed: number;
  /** The trials that were done since the last progress. */
  results: SweepResult[];
}

export interface SweepSummary {
  done: number;
  failed: number;
  /** Faults, events and simulated time of all trials together. */
  faults: number;
  events: number;
  simMs: number;
  /** The first failures. */
  failures: SweepResult[];
}

/** How a search ended. */
export interface Exploration extends ExplorerProgress {
  /** The shortest path to a violation, if there is one. */
  counterexample: CounterexampleView | null;
}

/** A message from the page. `open` is sent first, and only once. */
export type Request =
  | { type: 'open'; module: WebAssembly.Module }
  | { [T in TaskName]: { type: 'start'; id: number; task: T; args: Tasks[T]['args'] } }[TaskName]
  | { type: 'cancel'; id: number };

/**
 * A message to the page. A task sends any number of `progress`, then `done` or `failed`, and nothing after a `cancel`.
 */
export type Reply =
  | { type: 'opened' }
  | { type: 'progress'; id: number; progress: unknown }
  | { type: 'done'; id: number; result: unknown }
  | { type: 'failed'; id: number; error: Failure };

export type { Failure };
