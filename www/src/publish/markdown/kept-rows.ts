// Warns of each server that `hide` names, and whose row the view `rows` cannot leave out.

import { isSpare } from '../../analysis/index.js';
import type { Run } from '../../engine/run.js';
import { displayOf } from '../../scenario/presentation/display.js';
import type { FigureOptions } from '../../scenario/presentation/figure.js';
import { chooseRows, type KeepReason, type StoryFacts } from '../../scenario/presentation/hidden-rows.js';
import { hiddenOf, hideWordsIn, parseHide } from '../../scenario/presentation/hide.js';
import { captionHighlights } from '../../scenario/presentation/highlight.js';
import { endOf, type Story, startOf } from '../../scenario/presentation/story.js';
import { atHideLine } from '../../scenario/text-form/advice/views.js';

const REASONS: Record<KeepReason, string> = {
  openEnded: 'a figure with "allow" or without an end shows every server',
  faults: 'a partition or a cut link needs every row',
  pointedAt: 'a note or a highlight points at it',
  lastRow: 'no row would be left',
};

/** `text` is the figure's own, for the number of the line. */
export function keptRowWarnings(run: Run, story: Story | null, figure: FigureOptions, text: string): string[] {
  const { names } = displayOf(run);
  const { ids, hiddenIds, kept } = chooseRows(parseHide(figure.hide, names), factsOf(run, story, figure));
  return hideWordsIn(figure.hide).flatMap((word) => {
    const id = hiddenOf(word, names);
    if (typeof id !== 'number') return [];
    const reason = kept.get(id);
    if (reason)
      return atHideLine(text, word, `${word} is not hidden, because ${REASONS[reason]}; remove it from "hide"`);
    const isKnown = ids.includes(id) || hiddenIds.includes(id);
    return isKnown ? [] : atHideLine(text, word, `this figure has no server ${word}; remove it from "hide"`);
  });
}

/** The view has its own survey of the story, which needs code that loads only in a page or in the baker. */
function factsOf(run: Run, story: Story | null, { allow }: FigureOptions): StoryFacts {
  const { step: now } = run.frame().header;
  const [first, last] = story ? [startOf(story).step, endOf(story).step] : [now, now];
  const members = new Set<number>();
  let hasFaults = false;
  for (let step = first; step <= last; step++) {
    const frame = run.at(step).frame();
    const ids = frame.servers.filter((server) => !isSpare(server)).map(({ id }) => id);
    for (const id of ids) members.add(id);
    hasFaults ||= ids.some((from) => ids.some((to) => from !== to && frame.cut(from, to)));
  }
  const written = captionHighlights(displayOf(run));
  const targets = story?.stops.flatMap((stop) => written[stop.number - 1] ?? stop.highlight ?? []) ?? [];
  return { members: [...members], isOpenEnded: typeof allow === 'string' || !story, hasFaults, targets };
}
