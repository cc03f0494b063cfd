import type { Commands } from './commands.js';
import type { Design } from './index.js';

export type QuorumDesign = Extract<Design, { type: 'quorum' }>;

/** What the user has changed in a scenario of a baseline design. */
export interface BaselineSettings {
  design?: QuorumDesign;
  /** More clients read and write continuously. */
  traffic?: boolean;
}

type Shared =
  | 'act'
  | 'togglePlay'
  | 'speed'
  | 'step'
  | 'end'
  | 'seekStep'
  | 'seekTime'
  | 'seekStory'
  | 'moment'
  | 'judge'
  | 'showPanel'
  | 'reset';

/** The commands of `<raft-contrast>`: the playground's that apply to every design, and two of its own. */
export interface BaselineCommands extends Pick<Commands, Shared> {
  /** Open a variant by its index; 0 is the scenario itself. */
  variant: number;
  /** Repeat the run with other settings, up to the time that is shown. */
  configure: BaselineSettings;
}

export type BaselineCommand = {
  [K in keyof BaselineCommands]: { name: K; detail: BaselineCommands[K] };
}[keyof BaselineCommands];
