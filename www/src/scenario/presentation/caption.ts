import type { Scenario, Words } from '../../analysis/index.js';

/** What a script says about the moment after so many of its lines. */
export function captionOf({ script }: Scenario, linesDone: number): Words | null {
  return script?.slice(0, linesDone).findLast(({ caption }) => caption)?.caption ?? null;
}

/** Whether a scenario has a question or captions. */
export const hasCaptions = ({ question, script = [] }: Scenario): boolean =>
  Boolean(question) || script.some(({ caption }) => caption);
