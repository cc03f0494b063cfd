// Which links carry messages. It is separate from `Reach`, which a recorded figure must not download.

import { STATUS } from '../../engine/frame.js';
import type { Frame, FrameServer } from '../index.js';

export type LinkTest = (from: number, to: number) => boolean;

export const carriesMessages = (frame: Frame, from: number, to: number): boolean =>
  from === to || (!frame.cut(from, to) && !frame.link(from, to)?.held);

/** Like `carriesMessages`, but a held link counts, because the user can deliver its messages. */
export const isUncut = (frame: Frame, from: number, to: number): boolean => from === to || !frame.cut(from, to);

/** Whether a server gets a leader's messages, accepts their term, and can answer. */
export function canFollow(frame: Frame, carries: LinkTest, leader: FrameServer, id: number): boolean {
  const server = frame.servers[id - 1];
  if (server?.status !== STATUS.up || server.term > leader.term) return false;
  return carries(leader.id, id) && carries(id, leader.id);
}
