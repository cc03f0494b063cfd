// The part of a built-in scenario's display that its links and recordings do not carry. They find it by the scenario's id.

import type { Run } from '../../engine/run.js';

/** The names that the paper's figures give to servers, by scenario and server. */
const ALIASES = new Map<string, Record<number, string>>([
  ['figure-7', { 2: '(a)', 3: '(b)', 4: '(c)', 5: '(d)', 6: '(e)', 7: '(f)' }],
]);

export const aliasOf = (run: Run, server: number): string | undefined => ALIASES.get(run.experiment.id)?.[server];
