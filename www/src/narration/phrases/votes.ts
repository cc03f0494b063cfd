// Why a vote is refused. A server “refuses” a vote, and “rejects” only entries.

import type { VoteDenial } from '../../engine/catalog/types.js';
import type { Language } from '../../util/language.js';
import { z } from './chinese.js';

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
  zh({ why, voters, votedFor, term }) {
    const reason = {
      logBehind: `${voters ? '' : '自己'}的日志较新`,
      alreadyVoted: votedFor ? z`已投给 ${votedFor}` : '已经投过票',
      staleTerm: `已进入任期 ${term}`,
      leaderAlive: '认为 Leader 还在',
      heardLeader: '刚收到过 Leader 的消息',
      isLeader: '自己就是 Leader',
    }[why];
    return voters ? z`${voters} ${reason}` : reason;
  },
};
