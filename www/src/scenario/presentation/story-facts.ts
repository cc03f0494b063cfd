// Reads what decides whether a server can be hidden. The view `rows` has the same from its own survey of the story.

import { isSpare } from '../../analysis/index.js';
import type { Run } from '../../engine/run.js';
import { displayOf } from './display.js';
import type { StoryFacts } from './hidden-rows.js';
import { captionHighlights, type Highlight } from './highlight.js';
import { endOf, type Story, startOf } from './story.js';

/** It reads every step of the story, or else the current one. */
export function readStoryFacts(run: Run, story: Story | null, isPlayable: boolean): StoryFacts {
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
  return { members: [...members], isOpenEnded: isPlayable || !story, hasFaults, targets: captionTargets(run, story) };
}

/** The highlights and notes of all captions. */
export function captionTargets(run: Run, story: Story | null): Highlight {
  const written = captionHighlights(displayOf(run));
  return story?.stops.flatMap((stop) => written[stop.number - 1] ?? stop.highlight ?? []) ?? [];
}
