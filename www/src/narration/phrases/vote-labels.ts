// The reasons of `votes.ts` as labels for the vote drawing. They are apart, so that a recorded figure downloads only these.

const en = {
  granted: 'Granted: log is up to date',
  grantedBehind: 'Granted to a less up-to-date log',
  logBehind: 'Refused: log is less up to date',
  alreadyVoted: (name: string) => `Refused: already voted for ${name}`,
  staleTerm: (term: number) => `Refused: already in term ${term}`,
  isLeader: (name: string) => `Refused: ${name} is the leader`,
  leaderAlive: 'Refused: just heard from a leader',
};

const zh: typeof en = {
  granted: '同意：日志至少一样新',
  grantedBehind: '日志较旧，却得到了选票',
  logBehind: '拒绝：日志较旧',
  alreadyVoted: (name) => `拒绝：已投给 ${name}`,
  staleTerm: (term) => `拒绝：已进入任期 ${term}`,
  isLeader: (name) => `拒绝：${name} 自己就是 Leader`,
  leaderAlive: '拒绝：刚收到过 Leader 的消息',
};

export const voteLabels = { en, zh };
