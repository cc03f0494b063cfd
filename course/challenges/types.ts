// The challenge format, version 1, as `checkedChallenge` returns it. docs/course/challenges.md describes it for authors.

import type { Action, Condition, RuleName, Scenario } from '../../www/src/analysis/index.js';
import type { Bilingual } from '../../www/src/scenario/lessons/lesson.js';
import type { Position } from '../../www/src/scenario/presentation/story.js';

export const LEVELS = ['easy', 'medium', 'hard'] as const;

/** Every text has both languages: one that the author left out is filled with the other. */
export interface Challenge {
  version: 1;
  id: string;
  title: Bilingual;
  level?: (typeof LEVELS)[number];
  lessons: string[];
  brief: Bilingual;
  start: Start;
  /** The rule that is off. */
  without?: RuleName;
  /** The page does not reveal that rule until the end. */
  secret?: boolean;
  show?: string;
  highlight?: string;
  allow: Pattern[];
  goal: Part[];
  deadEnds: DeadEnd[];
  hints: Bilingual[];
  solution: Move[];
  /** Moves with a lower score than the solution's, and why they work. */
  best?: { moves: Move[]; reason?: Bilingual };
  /** `moment` says in plain words what happens at the event. Default: the event's own sentence. */
  explanation: Explanation & { moment?: Bilingual };
  /** How the rule stops the moves. Without it, the event is found by comparing the two runs. */
  withRule?: Explanation;
}

export type Start = LessonStart | { scenario: Pick<Scenario, 'cluster'> & Partial<Scenario> };

export interface LessonStart {
  lesson: string;
  /** A key of `Lesson.runs`. Default: `main`. */
  run?: string;
  /** Counted from 1. Step 0 is the cluster before anything has happened. */
  step: number;
  /** Settings that replace those of the lesson's scenario. */
  cluster?: Partial<Scenario['cluster']>;
}

export type Wait = { type: 'wait'; until?: 'change'; ms?: number };
/** `option` counts from 1. */
export type Answer = { type: 'answer'; option: number };
export type Move = Action | Wait | Answer | { type: 'isolate'; server: number };

/** A move in which a field is fixed, a list of choices, or left open. */
export type Pattern = { type: Move['type'] } & Record<string, unknown>;

export type Option = Bilingual & { correct?: boolean; reason?: Bilingual };

export type Part = Bilingual &
  (
    | { reach: Condition }
    | { hold: Condition; ms: number }
    | { move: Pattern }
    | { limit: number; of?: Move['type'][] }
    | { answer: Option[] }
  );

export interface DeadEnd extends Bilingual {
  when: Condition;
  /** It applies only while one of these parts, counted from 1, is the current one. Default: always. */
  during?: number[];
}

export interface Explanation extends Bilingual {
  event?: EventPattern;
}

/** `data` is a subset of the event's data. */
export interface EventPattern {
  kind: string;
  server?: number;
  data?: Record<string, unknown>;
}

/** A move, and the position of the run after it. */
export interface PlayedMove extends Position {
  move: Move;
  /** For an answer, the option that was chosen. */
  option?: Option;
}

export type PartStatus = 'met' | 'current' | 'open' | 'failed';

export interface Status {
  /** A limit is `open` until the rest is met, and `failed` once it is exceeded. */
  parts: PartStatus[];
  deadEnd: DeadEnd | null;
  /** The option that the last move chose, if it is wrong. The question can be answered again. */
  wrongAnswer: Option | null;
  /** For how long the condition of the current `hold` part has been true. */
  heldMs: number | null;
  /** The index of the move at which `replay` stopped, because it is not allowed. The next move or undo clears it. */
  refused: number | null;
  solved: boolean;
}

/** What a move acts on. */
export type Subject =
  | { kind: 'server'; id: number }
  | { kind: 'link'; a: number; b: number }
  | { kind: 'message'; from: number; to: number }
  | { kind: 'client'; name: string }
  | { kind: 'cluster' | 'wait' | 'answer' };
