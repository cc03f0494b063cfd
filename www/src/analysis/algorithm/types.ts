import type { EventView, MessageKind } from '../../engine.js';
import type { RuleName } from '../index.js';
import type { SourceAnchor } from './anchors.js';
import type { RuleId, RuleValues } from './rules.js';

/** A check is `passed` or `failed`, and an action is `done`. `off` replaces `passed` and `done` if a switch has changed the rule. */
export type Outcome = 'passed' | 'failed' | 'done' | 'off' | 'notReached';

/** The outcome of one rule while a node handled an input. */
export type Applied = {
  [R in RuleId]: {
    rule: R;
    outcome: Outcome;
    values: RuleValues[R] | null;
    place: SourceAnchor | null;
    /** The id of the first event that the rule decided. */
    event: number | null;
    /** The switch that was off in this step and changed the rule. */
    changedBy: RuleName | null;
  };
}[RuleId];

/** What a node handled, or `simulator` if no node took part. */
export type Input =
  | { type: 'message'; kind: MessageKind; from: number }
  | { type: 'timer'; timer: 'election' | 'leader' }
  | { type: 'disk' | 'request' | 'stateMachine' | 'simulator' };

/** How a node handled one input. */
export interface Explanation {
  step: number;
  server: number | null;
  input: Input;
  /** The event that reports the input, or else the first that followed from it. */
  event: EventView | null;
  /** In the order in which the core ran them. */
  applied: Applied[];
  /** One of `applied`. */
  decided: Applied | null;
}
