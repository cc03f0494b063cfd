// Who reaches whom, for everything that puts it into words: with cuts, held links, total loss and later terms.

import type { Run, RunState } from '../../engine/run.js';
import { isMember } from '../configurations.js';
import type { FrameServer } from '../index.js';
import { isRuleOn } from '../majority.js';
import { Connectivity, carriesMessages, isUp, quorumRulesOf } from './connectivity.js';
import { totalLossAt } from './total-loss.js';

export class Reach extends Connectivity {
  /** Whether the loss rate of a link is 100%. */
  readonly losesAll: (from: number, to: number) => boolean;
  readonly #state: RunState;

  /** `state` is a step of the run's current branch. */
  constructor(run: Run, state: RunState = run) {
    const frame = state.frame();
    const losesAll = totalLossAt(run, frame.header.step);
    const carries = (from: number, to: number): boolean => carriesMessages(frame, from, to) && !losesAll(from, to);
    super(state, { ...quorumRulesOf(state), carries, comparesTerms: true });
    this.losesAll = losesAll;
    this.#state = state;
  }

  /** The members that get a leader's messages, but reject them because of its term. */
  inLaterTerm(leader: FrameServer): FrameServer[] {
    const configuration = this.configurationOf(leader);
    return this.reachedBy(leader).filter(({ id, term }) => term > leader.term && isMember(configuration, id));
  }

  /**
   * A leader without a majority that nobody can replace. It never steps down, and every possible successor needs the
   * vote of a server that still hears it.
   */
  get irreplaceableLeader(): FrameServer | undefined {
    const [leader] = this.leaders;
    const isOn = (rule: string): boolean => isRuleOn(this.#state, rule);
    if (this.leader || !leader || this.inLaterTerm(leader).length > 0) return undefined;
    if (isOn('checkQuorum') || !isOn('voteStickiness')) return undefined;
    const configuration = this.configurationOf(leader);
    const isLoyal = ({ id, term }: FrameServer): boolean =>
      term <= leader.term && isMember(configuration, id) && this.carries(leader.id, id);
    // Without pre-votes, any candidate that the leader hears deposes it.
    const canDepose = (one: FrameServer): boolean => isUp(one) && !isLoyal(one) && this.carries(one.id, leader.id);
    if (!isOn('preVote') && this.voters.some(canDepose)) return undefined;
    const canSucceed = (server: FrameServer): boolean =>
      this.canLead(
        server,
        this.reachedBy(server).filter((voter) => !isLoyal(voter)),
      );
    return this.#state.frame().servers.some(canSucceed) ? undefined : leader;
  }
}
