import type { Refusal } from '../../engine/catalog/types.js';

/** A server gives these reasons when it drops the reads that it had accepted. */
export const READ_ABORTS: readonly Refusal['type'][] = ['leadershipLost', 'leaderChanged', 'readExpired'];
