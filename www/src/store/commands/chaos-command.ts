import type { FaultRates, RuleName, Style } from '../../analysis/index.js';
import type { TakeCommand } from './found-run.js';

/** The chaos form. Numbers are kept as typed. */
export interface ChaosForm {
  style: Style | 'all';
  first: string;
  count: string;
  /** Fault rates that override the seed's. */
  faultRates: FaultRates;
  /** Faults are chosen by coverage. */
  guided: boolean;
  without: readonly RuleName[];
}

/** Identifies one trial of a sweep. */
export interface Trial {
  style: Style;
  seed: number;
}

export type ChaosCommand =
  | { do: 'form'; form: Partial<ChaosForm> }
  | { do: 'start' }
  | { do: 'cancel' }
  | { do: 'choose'; trial: Trial }
  | { do: 'shrink'; trial: Trial }
  | { do: 'cancelShrink' }
  | TakeCommand;
