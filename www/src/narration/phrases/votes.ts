// Why a vote is refused. The vote drawing of a recorded figure downloads this module, so it imports no code.

import type { VoteDenial } from '../../catalog/types.js';
import type { Language } from '../../util/language.js';

export interface VoteRefusal {
  /** `leaderAlive` is also the reason of a server that has just restarted. The last two are its more exact forms. */
  why: VoteDenial['type'] | 'heardLeader' | 'isLeader';
  /** The names of the servers that refuse. Leave it out if the sentence's subject is that server. */
  voters?: string;
  count?: number;
  /** Whom they have voted for, and their term, for the reasons that name these. */
  votedFor?: string;
  term?: number;
  isPast?: boolean;
}

/** A clause, without a capital letter or a full stop. */
export const whyRefused: Record<Language, (refusal: VoteRefusal) => string> = {
  en({ why, voters, count = 1, votedFor, term, isPast }) {
    const verb = (one: string, many: string, past: string) =>
      `${voters ?? 'it'} ${isPast ? past : count === 1 ? one : many}`;
    const [has, is] = [verb('has', 'have', 'had'), verb('is', 'are', 'was')];
    return {
      logBehind: `${has} ${count === 1 ? 'a more up-to-date log' : 'more up-to-date logs'}`,
      alreadyVoted: `${has} already voted${votedFor ? ` for ${votedFor}` : ''}`,
      staleTerm: `${is} already in term ${term}`,
      leaderAlive: `${verb('still assumes', 'still assume', 'still assumed')} a live leader`,
      heardLeader: `${has} just heard from a leader`,
      isLeader: `${is} a leader itself`,
    }[why];
  },
  zh({ why, voters = '', votedFor, term }) {
    // A space sets off a Latin name, but not a count such as “5 个节点”.
    const who = voters.replace(/\P{Script=Han}$/u, '$& ');
    return {
      logBehind: `${who || '自己'}的日志较新`,
      alreadyVoted: `${who}${votedFor ? `已投给${votedFor.replace(/^\P{Script=Han}/u, ' $&')}` : '已经投过票'}`,
      staleTerm: `${who}已进入任期 ${term}`,
      leaderAlive: `${who}认为 Leader 还在`,
      heardLeader: `${who}刚收到过 Leader 的消息`,
      isLeader: `${who}自己就是 Leader`,
    }[why];
  },
};
