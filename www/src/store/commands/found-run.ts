import type { Scenario } from '../../analysis/index.js';

/** A scenario to open in the Sandbox in place of the current run. */
export interface OpenScenarioCommand {
  scenario: Scenario;
  /** The id of the property that it violates. Playback stops there. */
  breaks: string | null;
  play: boolean;
  /** Show the end of its script instead of the start. */
  atEnd?: boolean;
  /** Why the current run is left. The default is `found`. */
  replacedBy?: 'found' | 'restart';
}

/** Exports a scenario that chaos or the explorer found. */
export interface TakeCommand {
  do: 'take';
  as: 'link' | 'file';
  scenario: Scenario;
}
