import type { Action, Scenario, Words } from '../../../analysis/index.js';

export interface Step {
  timeMs: number | null;
  action: Action;
  /** The caption that appears at this step. */
  caption?: Words | undefined;
}

/** The actions of a scenario's script. */
export function stepsOf({ script = [] }: Scenario): Step[] {
  return script.flatMap(({ atMs, do: action, caption }) => (action ? [{ timeMs: atMs ?? null, action, caption }] : []));
}
