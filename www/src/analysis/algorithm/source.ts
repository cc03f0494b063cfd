import lines from 'core-places:lines';
import { arriving } from '../../engine/loading/module.js';
import type { SourceAnchor } from './anchors.js';

/** A line of raft-core. `file` is relative to the repository, and lines count from 1. */
export interface SourceLine {
  file: string;
  line: number;
}

/** A line of raft-core with the lines around it, of which the first has the number `firstLine`. */
export interface Excerpt extends SourceLine {
  firstLine: number;
  lines: string[];
}

/** Whether the anchor's line was found. It can be missing only after an edit under `npm run dev`; other builds fail instead. */
export const hasLine = (place: SourceAnchor | null | undefined): place is SourceAnchor =>
  Boolean(place && lines[place]);

export const sourceOf = (place: SourceAnchor): SourceLine => ({ ...lines[place] });

/** The source code around a line. The first call downloads all excerpts. */
export async function excerptOf(place: SourceAnchor): Promise<Excerpt> {
  const { default: excerpts } = await arriving(import('core-places:excerpts'));
  return { ...lines[place], ...excerpts[place] };
}
