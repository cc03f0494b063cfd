// What a post's caption means for the logs at one step.

import type { LogEntryView } from '../../../analysis/index.js';
import type { Run } from '../../../engine/run.js';
import type { CoreStrings } from '../../../i18n/index.js';
import type { GivenLogs } from '../../../scenario/given-logs.js';
import { displayOf } from '../../../scenario/presentation/display.js';
import { captionHighlights, type Highlight } from '../../../scenario/presentation/highlight.js';
import { type Moment, momentAt, type Position, type Story, startOf } from '../../../scenario/presentation/story.js';

/** What a step is shown with. */
export interface StepContext {
  t: CoreStrings;
  highlight: Highlight;
  given: GivenLogs | undefined;
  /** The text of its caption. */
  caption: string;
  /** See `newsSince`. */
  since: number | undefined;
  /** A picture says what each snapshot holds, also without a highlight. */
  showsSnapshots?: boolean;
  /** A picture has a table of the highlighted indexes. */
  listsIndexes?: boolean;
}

export function contextAt(story: Story | null, position: Position, highlight: Highlight, t: CoreStrings): StepContext {
  const moment = story && momentAt(story, position);
  const caption = moment ? t.words(moment.text) : '';
  return { t, highlight, given: story?.given, caption, since: newsSince(story, position) };
}

/**
 * What has happened after this step is news: that of the caption before the one that is shown, or between two captions the last
 * one. The story of a reader's move has no captions, and all of it is news.
 */
function newsSince(story: Story | null, position: Position): number | undefined {
  if (story?.moments.length === 0 && startOf(story).step > 0) return startOf(story).step;
  const now = story && momentAt(story, position);
  if (!now) return undefined;
  return position.step >= (now.outdatedAt ?? Infinity) ? now.step : story.moments[now.number - 2]?.step;
}

export const highlightOf = (run: Run, moment: Moment | null | undefined): Highlight =>
  (moment && (captionHighlights(displayOf(run))[moment.number - 1] ?? moment.highlight)) ?? [];

/** An entry's text and its shorter forms. There is none if it only repeats the term, nor for a no-op among given entries. */
export const labelsInPost = (
  { term, kind }: LogEntryView,
  labels: readonly string[] | undefined,
  given: GivenLogs | undefined,
): string[] => (given && kind === 'noop' ? [] : (labels ?? []).filter((label) => label && label !== String(term)));

/** Whether a caption has the command, with or without spaces and quotes around its sign. */
export function isNamedIn(caption: string, { kind, text }: LogEntryView): boolean {
  if (kind !== 'command' || !caption) return false;
  const command = text.replace(/=$/, '');
  const parts = command ? caption.replace(/\s*=\s*["“]?/g, '=').split(command) : [];
  return parts.some((after, i) => i > 0 && !/^\w/.test(after) && !/\w$/.test(parts[i - 1] ?? ''));
}
