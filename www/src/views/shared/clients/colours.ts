// The colours of wrong answers and leases, which the views share.

import type { Finding } from '../../../analysis/clients/history-check.js';
import { termTint } from '../../../analysis/index.js';
import type { Colour } from '../../../ui/graphics/palette.js';

/** Red is kept for a violation, so a stale read that its mode allows is amber. */
export const findingColour = ({ kind }: Finding): Colour => (kind === 'allowed' ? 'precandidate' : 'danger');

/** A lease is its term's tint, darkened by a second layer. A lease that outlasts the next leader's election is `danger`. */
export const leaseLayers = (term: number): { colour: Colour; opacity: number }[] => [
  { colour: termTint(term), opacity: 1 },
  { colour: `${termTint(term)}-edge`, opacity: 0.26 },
];
