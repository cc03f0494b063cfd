import { INVARIANTS } from '../../../engine/catalog/names.js';

/** The invariants that a search can check: all except those about client replies and restarts. */
export const SEARCHED = INVARIANTS.filter(([id]) => id !== 'I28' && id !== 'I36');
