import type { RuleId } from '../../analysis/algorithm/rules.js';
import type { Condition, MetricName } from '../../generated/glue.js';
import type { MainView } from './main-view.js';

/** A text in both languages. `code` and *emphasis* are the only markup. */
export interface Bilingual {
  en: string;
  zh: string;
}

/** The teaching text of a built-in scenario: `course/content/lessons/<id>.yaml`. The title and the question are the scenario's. */
export interface Lesson {
  /** Terms and synonyms for the search, in either language. */
  keywords: string[];
  /** By run: `main`, the id of a variant, and either of those followed by `/off` for the run without the rule. */
  runs: Record<string, LessonRun>;
  explore?: Exploration;
  incident?: Incident;
}

/** The real failure that a lesson reproduces. */
export interface Incident {
  sources: { title: string; url: string }[];
  /** What the model leaves out. */
  omitted: Bilingual;
  remedy: Bilingual;
}

export const EXTRA_VIEWS = ['diagram', 'history', 'metrics'] as const;
export type ExtraView = (typeof EXTRA_VIEWS)[number];

export interface LessonRun {
  /** The name of the main run among the variants, which have titles of their own. */
  label?: Bilingual;
  /** The run that follows this one and is compared with it. Default: this run without its rule, if there is one. */
  versus?: string;
  /** How this run and the one that follows it are shown side by side. */
  compare?: Comparison;
  /** The run that Next leads to after this one's comparison or, if it has none, after its takeaway. */
  sequel?: string;
  /** Shown beside the ring and the logs in every step. */
  view?: ExtraView;
  steps: Step[];
  takeaway: Bilingual;
}

export interface Comparison {
  /** The step that decides: in this run, and in the one that follows it. */
  steps: [number, number];
  /** What is measured on both sides. The last one is the outcome. */
  facts: Fact[];
  /** Shown below the ring. Default: the view of those steps, or else the logs. */
  view?: ExtraView | 'logs';
  /** Targets for both sides, in place of those of their steps. */
  highlight?: string;
}

export const FACTS = [
  ...(['operation', 'completed', 'leaders', 'running', 'state', 'copies', 'overwritten'] as const),
  ...(['entries', 'unsynced', 'uncommitted', 'voters', 'latency', 'roundTrips', 'ownWrite'] as const),
];

/** docs/contributing/writing-lessons.md says which fields each kind takes. */
export interface Fact {
  of: (typeof FACTS)[number];
  server?: number;
  client?: string;
  /** Counts the client's operations from 1. Default: the latest. */
  number?: number;
  key?: string;
  command?: string;
}

export interface Step extends Bilingual {
  at: Anchor;
  /** What the text says about the state. A test checks it. */
  claim: Condition;
  /** Targets as in `scenario/presentation/highlight.ts`. */
  highlight?: string;
  /** The rule behind the event that the text speaks of. Without it, the Algorithm panel says that the step has none. */
  rule?: RuleId;
  /** The server that applies the rule, if several do. */
  server?: number;
  view?: ExtraView;
  /** The view that is shown where only one fits. Default: the step's own `view`, or else the one that holds its highlights. */
  main?: MainView;
  /** Asked before the step is played. */
  predict?: Prediction;
}

/** Where a step is. From the previous step on, the run waits for each of these in this order. */
export interface Anchor {
  /** This many steps of the script have been executed. A lesson's file has the `name` of the last of them instead. */
  line?: number;
  when?: Condition;
  afterMs?: number;
}

export interface Prediction extends Bilingual {
  options: (Bilingual & { correct?: boolean })[];
  /** Shown after any answer. */
  reason: Bilingual;
  /** The main view while the question is open. Default: that of the previous step. */
  main?: MainView;
}

/** Sliders that change a run's scenario, and what is then measured. */
export interface Exploration {
  /** The run that the sliders change. Default: `main`. */
  run?: string;
  sliders: Slider[];
  readouts: Readout[];
}

export interface Slider extends Bilingual {
  min: number;
  max: number;
  step: number;
  unit?: string;
  /** It sets the rate of a slow clock, and shows that clock's drift, which is what a lease allows for. */
  asDrift?: boolean;
  /** JSON pointers into the scenario, such as `/cluster/disk/latencyMs`. The first has the initial value. */
  set: string[];
}

export type Readout = MetricName | 'staleReads' | 'conflicts' | 'violations';

/** The key in `Lesson.runs` of a run that the engine calls `id/variant/with-rule`. */
export function runKey(name: string): string {
  const [, variant = 'main', rule] = /^[^/]+(?:\/([^/]+))?\/(with|without)-rule$/.exec(name) ?? [];
  return rule === 'without' ? `${variant}/off` : variant;
}

/** The key of the run that follows a run and is compared with it. */
export const versusOf = ({ runs }: Lesson, key: string): string | undefined =>
  runs[key]?.versus ?? (`${key}/off` in runs ? `${key}/off` : undefined);

/** A lesson's text without its markup. */
export const plainText = (text: string): string =>
  text.replace(/`([^`]+)`|\*([^*]+)\*|\[([^\]]+)\]\(\S+?\)/g, '$1$2$3');
