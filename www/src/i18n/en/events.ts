import type { ReadBlock } from '../../engine/catalog/types.js';
import type { Happening } from '../../engine/views.js';
import { englishBlock, englishEvent } from '../../engine/wording/events.js';
import type { CountedVoters } from '../../model/cluster/majority.js';

const STEP_DOWN_CAUSES = {
  noReplies: 'no majority has replied for an election timeout',
  noCommits: 'no majority has stored its next entry for 12 election timeouts',
  unknown: 'it has lost the support of a majority',
};

/** The catalog's sentence, except where that has to list several causes and the event knows which one applied. */
export function happened(event: Happening): string {
  if (event.kind !== 'becomeFollower' || event.data.reason.type !== 'noQuorum') return englishEvent(event);
  return `S${event.server} steps down in term ${event.data.term}: ${STEP_DOWN_CAUSES[event.stepDownCause ?? 'unknown']}`;
}

/** Which half of a joint configuration a count is about. */
export const amongVoters = (of: CountedVoters): string =>
  of === 'all'
    ? ''
    : of === 'fewer'
      ? ' among the old or the new voters, whichever count is lower'
      : ` among the ${of} voters`;

/** Why a read is waiting at a server. */
export const waitingRead = (server: number, block: ReadBlock, of: CountedVoters): string =>
  block.type === 'noQuorum' && of !== 'all'
    ? `S${server} delays a read: its leadership has ${block.have} of the ${block.need} confirmations needed${amongVoters(of)}`
    : englishBlock.read(server, block);
