import type { RunState } from '../../engine/run.js';

const DEFAULT_LONGEST_TIMEOUT_MS = 300;

export const longestTimeoutMs = ({ experiment }: RunState): number =>
  experiment.cluster.options?.electionTimeoutMs?.[1] ?? DEFAULT_LONGEST_TIMEOUT_MS;
