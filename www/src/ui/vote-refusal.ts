// Describes a vote that a leader refuses. The event gives a leader and its followers the same reason, so this reads the server's role.

import { ROLE } from '../engine/frame.js';
import type { Run } from '../engine/run.js';
import type { EventPayload } from '../engine/views.js';
import type { CoreStrings } from '../i18n/index.js';
import { languageIn } from '../util/language.js';

/** `undefined` if the event's usual sentence applies. */
export function voteRefusalNote(
  run: Run,
  event: EventPayload & { id?: number; step?: number },
  t: Pick<CoreStrings, 'tag' | 'serverName'>,
): string | undefined {
  const { kind, data, server, id, step } = event;
  if (kind !== 'voteDenied' || data.reason.type !== 'leaderAlive' || !server || !id || !step) return undefined;
  // Ignores an event of another branch.
  if (run.lastEvents({ since: id, until: id + 1, kinds: [kind], server })[0]?.step !== step) return undefined;
  if (run.at(step).frame().servers[server - 1]?.role !== ROLE.leader) return undefined;
  const [voter, candidate, { term, preVote }] = [t.serverName(server), t.serverName(data.candidate), data];
  return languageIn(t.tag) === 'zh'
    ? `${voter} 拒绝 ${candidate} 在任期 ${term} 的${preVote ? '预投票' : '投票'}请求：自己就是 Leader`
    : `${voter} refuses ${candidate} its ${preVote ? 'pre-vote' : 'vote'} for term ${term}: it is a leader itself`;
}
