// How a server is drawn and named. The page and the pictures, the ring and the logs all use this description.

import type { CoreStrings } from '../i18n/index.js';
import { appearance, type FrameServer } from '../model/index.js';
import type { MemberStatus } from '../model/membership.js';
import type { Colour } from './figure/palette.js';

export interface ServerDescription {
  role: string;
  /** What the role leaves out about its membership. */
  notes: string[];
  /** A voter is filled and a learner dashed, as are a crashed server and a pre-candidate. `thin`: it is not a member. */
  outline: 'filled' | 'dashed' | 'thin';
  colour: Colour;
}

export function describeServer(
  server: FrameServer,
  { member, exit, behind }: MemberStatus,
  t: CoreStrings,
): ServerDescription {
  const look = appearance(server);
  const words = t.cluster;
  const [isLearner, isOutsider, isFollower] = [member === 'learner', member === 'outsider', look === 'follower'];
  const notes = [
    ...(isLearner && !isFollower ? [words.learnerNote] : []),
    ...(exit ? [words[exit]] : isOutsider ? [words.outsider] : []),
    ...(behind > 0 ? [words.behind(behind)] : []),
  ];
  const isDashed = isLearner || look === 'crashed' || look === 'preCandidate';
  return {
    role: isLearner && isFollower ? words.learner : t.role[look],
    notes,
    outline: isOutsider ? 'thin' : isDashed ? 'dashed' : 'filled',
    colour: isOutsider && isFollower ? 'crashed' : look === 'preCandidate' ? 'precandidate' : look,
  };
}

/** What a row of the logs says about its server in a figure without the ring. An ordinary follower needs no words. */
export function describeLogRow(server: FrameServer, status: MemberStatus, t: CoreStrings, hasTerm = true): string {
  const { role, notes } = describeServer(server, { ...status, behind: 0 }, t);
  const look = appearance(server);
  if (look === 'follower') return [...(status.member === 'learner' ? [role] : []), ...notes].join(' · ');
  const isRunning = look !== 'crashed' && look !== 'paused';
  return [isRunning && hasTerm ? t.logs.roleInTerm(role, server.term) : role, ...notes].join(' · ');
}
