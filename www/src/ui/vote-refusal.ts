// Describes a vote that a server refuses although it has heard from no leader. The event gives a leader, its followers and a server
// that has just restarted the same reason, so this reads the server's state.

import { ROLE } from '../engine/frame.js';
import type { Run } from '../engine/run.js';
import type { EventPayload } from '../engine/views.js';
import type { CoreStrings } from '../i18n/index.js';
import { languageIn } from '../util/language.js';

/** `undefined` if the event's usual sentence is right. */
export function voteRefusalNote(
  run: Run,
  event: EventPayload & { id?: number; step?: number },
  t: Pick<CoreStrings, 'tag' | 'serverName'>,
): string | undefined {
  const { kind, data, server, id, step } = event;
  if (kind !== 'voteDenied' || data.reason.type !== 'leaderAlive' || !server || !id || !step) return undefined;
  // Ignores an event of another branch.
  if (run.lastEvents({ since: id, until: id + 1, kinds: [kind], server })[0]?.step !== step) return undefined;
  const { role, leader } = run.at(step).frame().servers[server - 1] ?? {};
  const isLeader = role === ROLE.leader;
  if (leader && !isLeader) return undefined;
  const [voter, candidate, { term, preVote }, { ticks }] = [
    t.serverName(server),
    t.serverName(data.candidate),
    data,
    data.reason,
  ];
  if (languageIn(t.tag) === 'zh') {
    const why = isLeader ? '自己就是 Leader' : `认为 Leader 还在，再过 ${ticks} ms 才能投票`;
    return `${voter} 拒绝 ${candidate} 在任期 ${term} 的${preVote ? '预投票' : '投票'}请求：${why}`;
  }
  const why = isLeader
    ? 'it is a leader itself'
    : `it still assumes a live leader, and refuses to vote for the next ${ticks} ms`;
  return `${voter} refuses ${candidate} its ${preVote ? 'pre-vote' : 'vote'} for term ${term}: ${why}`;
}
