// Which links carry messages. It is separate from `Reach`, which a recorded figure must not download.

import { STATUS } from '../../engine/frame.js';
import type { Frame, FrameServer } from '../index.js';

export type LinkTest = (from: number, to: number) => boolean;

export const carriesMessages = (frame: Frame, from: number, to: number): boolean =>
  from === to || (!frame.cut(from, to) && !frame.link(from, to)?.held);

/** Whether the link between two servers is neither cut nor held, in both directions. */
export const exchangeMessages = (frame: Frame, a: number, b: number): boolean =>
  carriesMessages(frame, a, b) && carriesMessages(frame, b, a);

/** Whether a server gets a leader's messages, accepts their term, and can answer. */
export function canFollow(frame: Frame, losesAll: LinkTest, leader: FrameServer, id: number): boolean {
  const server = frame.servers[id - 1];
  if (server?.status !== STATUS.up || server.term > leader.term) return false;
  return exchangeMessages(frame, leader.id, id) && !losesAll(leader.id, id) && !losesAll(id, leader.id);
}
