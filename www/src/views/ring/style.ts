// The three styles of the cluster view. A surface names its own, and posters and pictures have that of a post.

import type { Surface } from '../../store/surface.js';

export interface RingStyle {
  /**
   * The ring must agree with a poster, and measures text as that does. Any other ring counts the clients without a card, and lets
   * a term or a message's name cover a timer.
   */
  matchesPoster: boolean;
  /**
   * The servers that get a seat in advance: those of the story, or also those that a reader can add. On a flat ring, only
   * `story` changes seats for a partition.
   */
  seats: 'story' | 'addable' | 'none';
  /** The voter table's room is taken when it is first shown, or from the start. A `kept` table also stays throughout. */
  voterTable: 'onDemand' | 'reserved' | 'kept';
  /** Servers also glide when the ring is scaled down for them, and into the run of a reader's first move. */
  alwaysGlides: boolean;
  /** An old answer goes. Lessons and challenges refer to old answers. */
  expiresAnswers: boolean;
  /** The view has a key to the timers, and a note with the values of a crowd. A timer's explanation names its server. */
  hasNotes: boolean;
  /** Screen readers skip the links without a fault, and get each server's whole state as its description. */
  speaksOfServers: boolean;
  /** The links of a removed server are drawn, to show that it can still reach the others. */
  linksRemoved: boolean;
  /** Further keys of the state machines get a note. A workload would make that flicker. */
  showsFurtherKeys: boolean;
  /** The bottom corners have buttons and the notes on quorums. With those notes, a server says whom it voted for. */
  hasCornerTools: boolean;
}

const lesson: RingStyle = {
  matchesPoster: false,
  seats: 'addable',
  voterTable: 'reserved',
  alwaysGlides: false,
  expiresAnswers: false,
  hasNotes: false,
  speaksOfServers: false,
  linksRemoved: true,
  showsFurtherKeys: true,
  hasCornerTools: false,
};

export const RING_STYLES: Record<Surface['ring'], RingStyle> = {
  lesson,
  // Its reader has had no lesson.
  post: {
    ...lesson,
    matchesPoster: true,
    seats: 'story',
    voterTable: 'kept',
    alwaysGlides: true,
    expiresAnswers: true,
    hasNotes: true,
    speaksOfServers: true,
    linksRemoved: false,
  },
  // Its run has no story that could be read ahead.
  full: {
    ...lesson,
    seats: 'none',
    voterTable: 'onDemand',
    linksRemoved: false,
    showsFurtherKeys: false,
    hasCornerTools: true,
  },
};
