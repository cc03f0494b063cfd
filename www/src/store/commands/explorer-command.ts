import type { Bounds, RuleName } from '../../analysis/index.js';
import type { TakeCommand } from './found-run.js';

/** Bounds on how often an action can occur. */
export const COUNTS = [
  'timeouts',
  'proposals',
  'crashes',
  'drops',
  'duplicates',
  'heartbeats',
  'reads',
  'snapshots',
  'changes',
  'transfers',
] as const satisfies readonly (keyof Bounds)[];
/** Bounds on the size of the search. An empty field means no bound. */
export const SIZES = ['depth', 'states', 'terms', 'entries', 'messages'] as const satisfies readonly (keyof Bounds)[];
export type Bound = (typeof COUNTS)[number] | (typeof SIZES)[number];

/** The explorer form. Numbers are kept as typed. */
export interface ExplorerForm {
  servers: string;
  spares: string;
  begin: 'start' | 'led';
  /** The id of the invariant to check. Empty: all of them. */
  promise: string;
  slowDisks: boolean;
  symmetry: boolean;
  dropStale: boolean;
  bounds: Readonly<Record<Bound, string>>;
  without: readonly RuleName[];
}

export type ExplorerCommand =
  { do: 'form'; form: Partial<ExplorerForm> } | { do: 'start' } | { do: 'cancel' } | TakeCommand;
