import type { TemplateResult } from 'lit';
import type { EventView, Selection } from '../../analysis/index.js';
import type { Run } from '../../engine/run.js';
import type { CoreStrings, Language } from '../../i18n/index.js';
import type { Pointer } from '../../scenario/presentation/highlight.js';

export type { Pointer };

/** What the user has selected in the Sandbox. */
export type Focus = Selection | { kind: 'entry'; server: number; index: number } | { kind: 'event'; event: EventView };

export interface ViewContext {
  t: CoreStrings;
  language: Language;
  /** An entry is named in words. Figures and lessons have room only for its numbers. */
  namesEntries?: boolean;
  /** A lesson's question is open, so a drawing does not anticipate what a server will decide. */
  isAsking?: boolean;
}

export interface Drawn {
  title: string;
  /** The text alternative. */
  text: string;
  /** What it shows, in sentences that need neither its title nor its body. A storyboard has these in its place. */
  remark: string;
  /** At most 280 by 120 pixels. Where there is less room it wraps, and drops what has the class `ornament`. */
  body: TemplateResult;
}

/** The reason for one kind of decision: its facts, which come from the run alone, and their view. */
export interface DrawingKind<Facts = unknown> {
  /** `null`: the current step has nothing to draw. */
  facts(run: Run, at: Pointer): Facts | null;
  /** What a selection points at, if this drawing explains it. */
  pointer?(run: Run, focus: Focus): Partial<Pointer> | null;
  view(facts: Facts, context: ViewContext): Drawn;
  /** CSS whose selectors start with `.drawing[data-name="NAME"]`. */
  styles?: string;
}

/** A pointer at nothing in particular. */
export const ANYWHERE: Pointer = { server: null, to: null, index: null, word: null };

/** For this long after an event, a selected server still shows its drawing. */
const RECENT_MS = 1_000;

export const isRecent = (run: Run, { timeMs }: EventView): boolean => run.frame().header.timeMs - timeMs <= RECENT_MS;
