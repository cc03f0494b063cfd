import type { BreakWhen } from '../../analysis/events/breakpoints.js';

/** A command of the breakpoints panel. */
export type BreakpointCommand =
  | { do: 'add'; when: BreakWhen }
  | { do: 'remove'; id: number }
  | { do: 'restore' }
  | { do: 'enable'; id: number; on: boolean }
  | { do: 'clearHits' };
