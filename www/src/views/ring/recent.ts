// In free play, old things leave the view. Their age is simulated time, so a paused run keeps them.

import type { ClientFact } from '../../analysis/ring-facts.js';

const ANSWER_MS = 500;
const STALE_READ_MS = 1_500;

/** Whether a request is still pending, or was answered a moment ago. One that reached no server is left to the sentence. */
export const isRecent = ({ operation, server, finding }: ClientFact, timeMs: number): boolean =>
  (server !== null || operation.outcome !== 'fail') &&
  timeMs - (operation.returnedMs ?? timeMs) <= (finding ? STALE_READ_MS : ANSWER_MS);
