// Which servers are up, and which of them can reach each other. It reads only the frame, so it needs no engine.

import { MEMBER, ROLE, STATUS } from '../engine/frame.js';
import type { RunState } from '../engine/run.js';
import { type Frame, type FrameServer, isSpare } from '../model/index.js';

export const isUp = ({ status }: FrameServer): boolean => status === STATUS.up;
export const isCandidate = ({ role }: FrameServer): boolean => role === ROLE.candidate || role === ROLE.preCandidate;

/** How many voters are in a group, how many there are, and how many a decision needs. */
export interface Tally {
  have: number;
  total: number;
  need: number;
}

export const hasMajorityRule = (run: RunState): boolean =>
  !run.rules().some(({ name, on }) => name === 'majority' && !on);

/** How many of `voters` servers a decision needs. */
export const quorumSize = (voters: number, needsMajority: boolean): number =>
  Math.max(1, Math.floor(voters / 2) + Number(needsMajority));

/** Whether the link between two servers carries messages in both directions. */
export function exchangeMessages(frame: Frame, a: number, b: number): boolean {
  const isOpen = (from: number, to: number) => !frame.cut(from, to) && !frame.link(from, to)?.held;
  return a === b || (isOpen(a, b) && isOpen(b, a));
}

/** It describes one step, and is invalid once the run has moved. */
export class Connectivity {
  /** Voters and learners. */
  readonly members: FrameServer[];
  readonly voters: FrameServer[];
  /** The running servers that act as leader, the latest term first. */
  readonly leaders: FrameServer[];
  readonly #frame: Frame;
  /** One set, or two in a joint configuration. */
  readonly #voterSets: FrameServer[][];
  readonly #needsMajority: boolean;

  constructor(frame: Frame, needsMajority = true) {
    const { servers } = frame;
    const sets = [MEMBER.voter, MEMBER.outgoingVoter]
      .map((bit) => servers.filter(({ member }) => member & bit))
      .filter((set) => set.length > 0);
    this.#frame = frame;
    this.#needsMajority = needsMajority;
    this.#voterSets = sets.length > 0 ? sets : [servers.filter((server) => !isSpare(server))];
    this.voters = [...new Set(this.#voterSets.flat())];
    this.members = servers.filter((server) => server.member !== 0 || this.voters.includes(server));
    this.leaders = servers.filter((one) => isUp(one) && one.role === ROLE.leader).sort((a, b) => b.term - a.term);
  }

  /** The latest leader that reaches a quorum. */
  get leader(): FrameServer | undefined {
    return this.leaders.find((leader) => this.hasQuorum(leader));
  }

  /** The running members that exchange messages with a server in both directions, itself included. */
  reachedBy({ id }: FrameServer): FrameServer[] {
    return this.members.filter((one) => isUp(one) && exchangeMessages(this.#frame, id, one.id));
  }

  /** In a joint configuration, it counts in the set of voters that is furthest from a quorum. */
  tally(group: readonly FrameServer[]): Tally {
    return this.#voterSets
      .map((set) => {
        const have = set.filter((server) => group.includes(server)).length;
        return { have, total: set.length, need: quorumSize(set.length, this.#needsMajority) };
      })
      .reduce((worst, one) => (one.have - one.need < worst.have - worst.need ? one : worst));
  }

  hasQuorum(server: FrameServer): boolean {
    const { have, need } = this.tally(this.reachedBy(server));
    return isUp(server) && have >= need;
  }
}
