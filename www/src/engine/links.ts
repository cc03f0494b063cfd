// The links between a run's servers.

import type { Frame, FrameLink } from './frame.js';

/** Whether the user delivers every message, as after `raft.manual(true)`. */
export const holdsEveryLink = (frame: Frame): boolean =>
  frame.servers.length > 1 &&
  frame.servers.every((a) => frame.servers.every((b) => a.id === b.id || frame.link(a.id, b.id)?.held));

/** The pairs of servers whose link matches in either direction. */
export const pairsWith = (frame: Frame, matches: (link: FrameLink) => boolean): { a: number; b: number }[] =>
  frame.servers
    .flatMap(({ id: a }) => frame.servers.slice(a).map(({ id: b }) => ({ a, b })))
    .filter(({ a, b }) => [frame.link(a, b), frame.link(b, a)].some((link) => link && matches(link)));

/** Whether a link is cut, for good or from time to time. */
export const isBroken = ({ cut, flapping }: FrameLink): boolean => cut + flapping > 0;
