import type { Scenario } from './index.js';

/** A scenario to open in the Sandbox in place of the current run. */
export interface Visit {
  scenario: Scenario;
  /** The id of the property that it violates. Playback stops there. */
  breaks: string | null;
  play: boolean;
  /** Show the end of its script instead of the start. */
  atEnd?: boolean;
  /** Why the current run is left. The default is `found`. */
  leftFor?: 'found' | 'preview' | 'anew';
}

/** Exports a scenario that chaos or the explorer found. */
export interface TakeCommand {
  do: 'take';
  as: 'link' | 'file';
  scenario: Scenario;
}

/** The invariant that a failure message names: `Vote Once (I10) does not hold: …`. */
export function invariantNamed(problem: string): string | null {
  return /^(.+) \(I\d+\) does not hold: /.exec(problem)?.[1] ?? null;
}

/** A failure message without the name of the invariant. */
export function contradiction(problem: string): string {
  return problem.replace(/^.+ \(I\d+\) does not hold: /, '');
}
