// Removes the branches that a figure does not play from its link or recording, because the figure's markup publishes that text.

import { can } from '../../engine/run.js';
import { displayField, displayOf, withFigureLink } from '../../scenario/presentation/display.js';
import { linkOf, shownBranch } from '../../store/sharing/shown-branch.js';
import { isTextFormInPlace, openSource } from '../../store/sources/source.js';

/** A link or a recording with only its current branch. Any other text stays as it is. */
export async function shownText(text: string): Promise<string> {
  if (isTextFormInPlace(text)) return text;
  const run = await openSource({ script: text });
  try {
    if (!can(run, 'cluster') || run.branches().length === 1) return text;
    const branch = shownBranch(run);
    if (text.trim().startsWith('#')) return withFigureLink(await linkOf(run, branch), displayOf(run));
    return JSON.stringify({ ...JSON.parse(run.transcript.text([branch])), ...displayField(displayOf(run)) });
  } finally {
    run.dispose();
  }
}
