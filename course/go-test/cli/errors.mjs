import { CommandError } from '../../../bin/command.mjs';

/** No test has run: the exit code is 2, since 1 means that a test failed. */
export class GoTestError extends CommandError {
  /** @override */
  exitCode = 2;
}

/** This Go cannot build the lab with the simulated runtime, but another version may. */
export class UnusableGoError extends GoTestError {}
