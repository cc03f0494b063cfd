import type { Blame, Obstacle, Problem } from './types.js';

/** Ends a trial with a problem. Without `lines`, the learner's lines are taken from the blamed effect or from the stack. */
export class ProblemError extends Error {
  readonly problem: Problem;
  /** The learner's line, then its callers. */
  readonly lines: readonly number[];
  /** Not a getter, which the `line` that JavaScriptCore gives every error would hide. */
  readonly line: number | null;
  readonly blame: Partial<Blame>;

  constructor(problem: Problem, lines: readonly number[] = [], blame: Partial<Blame> = {}) {
    super(problem.text.en);
    this.name = 'ProblemError';
    this.problem = problem;
    this.lines = lines;
    this.line = lines[0] ?? null;
    this.blame = blame;
  }
}

/** Ends a run without a failure. */
export class EndOfTest extends Error {
  readonly obstacle: Obstacle | undefined;

  constructor(obstacle?: Obstacle) {
    super();
    this.obstacle = obstacle;
  }
}
