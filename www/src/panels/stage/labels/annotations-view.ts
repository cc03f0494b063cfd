// What a ring in a page downloads for an author's notes.

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { PlacedCallout } from '../../../ui/graphics/callout.js';
import { markView, THEME } from '../../../ui/graphics/mark-view.js';
import { annotationMarks } from './annotations.js';

export { anchorsOf, placeAnnotations } from './annotations.js';

export const drawAnnotations = (notes: PlacedCallout[], spoken: string[]): SVGTemplateResult | typeof nothing =>
  notes.length > 0
    ? svg`<g class="author-notes" role="img" aria-label=${spoken.join('; ')}>${annotationMarks(notes, THEME).map(markView)}</g>`
    : nothing;
