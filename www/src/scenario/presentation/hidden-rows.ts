// Which servers have a row in the view `rows`, or a column in the view `sequence`. An author can hide one, unless the figure would then mislead.

import { hides } from './hide.js';
import { type Highlight, isPin, notedIn, type Target } from './highlight.js';
import { serversOf } from './notes.js';

export type KeepReason = 'openEnded' | 'faults' | 'pointedAt' | 'lastRow';

/** What a story has at any of its steps. */
export interface StoryFacts {
  members: number[];
  /** The figure is playable or has no story, so later steps are unknown. */
  isOpenEnded: boolean;
  /** A partition or a cut link. */
  hasFaults: boolean;
  /** The highlights and notes of all captions. */
  targets: Highlight;
}

export interface ChosenRows {
  ids: number[];
  hiddenIds: number[];
  /** The servers that have a row although the author hides them. */
  kept: Map<number, KeepReason>;
}

export function chooseRows(hidden: Highlight, { members, isOpenEnded, hasFaults, targets }: StoryFacts): ChosenRows {
  const unwanted = members.filter((id) => hides(hidden, id));
  const pointedAt = [...targets, ...notedIn(targets)].flatMap(namedBy);
  const leavesNone = unwanted.length === members.length && !members.some((id) => pointedAt.includes(id));
  const kept = new Map<number, KeepReason>();
  for (const id of unwanted) {
    if (isOpenEnded) kept.set(id, 'openEnded');
    else if (hasFaults) kept.set(id, 'faults');
    else if (pointedAt.includes(id)) kept.set(id, 'pointedAt');
    else if (leavesNone) kept.set(id, 'lastRow');
  }
  const hiddenIds = unwanted.filter((id) => !kept.has(id));
  return { ids: members.filter((id) => !hiddenIds.includes(id)), hiddenIds, kept };
}

const namedBy = (target: Target): number[] =>
  target.kind === 'link' ? [target.a, target.b] : isPin(target) ? serversOf(target) : [];
