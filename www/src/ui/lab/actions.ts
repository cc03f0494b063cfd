import type { Action, Scenario, Words } from '../../model/index.js';

export interface Step {
  timeMs: number | null;
  action: Action;
  /** What begins with it. */
  caption?: Words | undefined;
}

/** What is done in a scenario, line by line. */
export function stepsOf({ script = [] }: Scenario): Step[] {
  return script.flatMap(({ atMs, do: action, caption }) => (action ? [{ timeMs: atMs ?? null, action, caption }] : []));
}
