import type { RunState } from '../../engine/run.js';
import type { FrameServer } from '../index.js';
import { configurationIndexes, isVoter, storedConfigurations } from './configurations.js';

/** As in the core: a server is a voter, or does not know yet that the entry which takes its vote is committed (dissertation §4.2.2). */
export function mayCampaign(run: RunState, { id, commitIndex }: FrameServer): boolean {
  if (isVoter(run.inspect(id).configuration, id)) return true;
  const [previous, latest] = storedConfigurations(run, id, configurationIndexes(run)).slice(-2);
  return Boolean(previous && latest && latest.index > commitIndex && isVoter(previous, id));
}
