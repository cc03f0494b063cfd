// How two logs compare, and what a conflict does to them. A log is “more up to date” (§5.4.1), never “newer”.

import type { Language } from '../../util/language.js';
import type { VoteReason } from '../../workshop.js';
import { z } from './chinese.js';

/** Why a voter's comparison of the two last entries comes out as it does. */
export const lastEntries: Record<Language, Record<VoteReason, string>> = {
  en: {
    ownVote: 'it is the candidate',
    higherLastTerm: 'the candidate’s last term is higher',
    longerLog: 'same last term, and the candidate’s log is longer',
    equalLog: 'same last term and length',
    shorterLog: 'same last term, but the candidate’s log is shorter',
    lowerLastTerm: 'the candidate’s last term is lower',
  },
  zh: {
    ownVote: '投给自己',
    higherLastTerm: 'Candidate 最后一个条目的任期更大',
    longerLog: '最后任期相同，Candidate 的日志更长',
    equalLog: '最后任期和日志长度都相同',
    shorterLog: '最后任期相同，但 Candidate 的日志更短',
    lowerLastTerm: 'Candidate 最后一个条目的任期更小',
  },
};

/** Why a voter grants its vote. */
export const isUpToDate = (candidate: string): Record<Language, string> => ({
  en: `${candidate}’s log is at least as up to date`,
  zh: '对方的日志至少和自己一样新',
});

export interface OverwriteText {
  leader: string;
  index: number;
  term: number;
  servers: string;
  wasOnMajority: boolean;
}

export const overwritten: Record<Language, (overwrite: OverwriteText) => string> = {
  en: ({ leader, index, term, servers, wasOnMajority }) =>
    `${leader} has overwritten entry ${index} of term ${term} on ${servers}${wasOnMajority ? ', although a majority stored it' : ''}.`,
  zh: ({ leader, index, term, servers, wasOnMajority }) =>
    z`${leader} 覆盖了 ${servers} 上任期 ${term} 的条目 ${index}${wasOnMajority ? '，尽管它曾复制到多数派' : ''}。`,
};
