import type { EventPayload } from '../../engine/views.js';
import { englishEvent } from '../../engine/wording/events.js';

const STEP_DOWN_CAUSES = {
  noReplies: 'no majority has replied for an election timeout',
  noCommits: 'no majority has stored its next entry for 12 election timeouts',
  unknown: 'it has lost the support of a majority',
};

/** The catalog's sentence, except where that has to list several causes and the event knows which one applied. */
export function happened(event: EventPayload): string {
  if (event.kind !== 'becomeFollower' || event.data.reason.type !== 'noQuorum') return englishEvent(event);
  return `S${event.server} steps down in term ${event.data.term}: ${STEP_DOWN_CAUSES[event.stepDownCause ?? 'unknown']}`;
}
