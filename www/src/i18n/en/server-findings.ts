// The English sentences for the findings about one server.

import type { RefusedVote, ServerFinding, ServerFindingOf } from '../../analysis/diagnosis/server-findings.js';
import { findingInEnglish, missing, names } from './findings.js';

export function serverFindingInEnglish(found: ServerFinding): string {
  const server = 'server' in found ? `S${found.server}` : '';
  const leader = 'leader' in found ? `S${found.leader}` : '';
  switch (found.kind) {
    case 'stopped':
      return {
        crashed: `${server} has crashed, and receives nothing until it is restarted.`,
        wiped: `${server} was stopped, and its disk was wiped. It has not been restarted.`,
        forced: `${server} was stopped for a forced recovery, and has not been restarted.`,
        paused: `${server} is paused, and handles no message until it is resumed.`,
      }[found.why];
    case 'spare':
      return `${server} is a spare. It is not a member, so it gets no entries until it is added to the cluster.`;
    case 'notMember':
      return notMember(found);
    case 'learner':
      return learner(found);
    case 'outgoing':
      return `${server} is only among the old voters of a joint configuration, and loses its vote when the change is complete.`;
    case 'leads':
      return `${server} is the leader of term ${found.term}.`;
    case 'unreachable':
      return unreachable(found);
    case 'rejectsLeader':
      return found.term > found.leaderTerm
        ? `${server} is in term ${found.term}, so it rejects the entries of ${leader}, the leader of term ${found.leaderTerm}.`
        : `${server} leads term ${found.term} itself, so it ignores the entries of ${leader}, which leads the same term.`;
    case 'erased':
      return {
        wiped: `The disk of ${server} was wiped at step ${found.step}.`,
        forced: `A forced recovery discarded the entries of ${server} at step ${found.step}.`,
        torn: `A torn write lost the entries of ${server} at step ${found.step}.`,
        forgotten: `The fsync of ${server} was unreliable, so its crash at step ${found.step} lost the entries.`,
        crashed: `The entries were not on the disk of ${server} when it crashed at step ${found.step}.`,
      }[found.by];
    case 'needsSnapshot':
      return `${server} needs entry ${found.index}, which leader ${leader} has discarded, so ${leader} is sending it a snapshot.`;
    case 'repeatedSnapshots':
      return `${server} has received ${found.count} snapshots in a row, and no entry between them.`;
    case 'takingSnapshot':
      return `${server} is taking a snapshot without copy-on-write, and handles no message until that ends.`;
    case 'writing':
      return found.durableIndex < found.lastIndex
        ? `${server} is still writing ${entries(found.durableIndex + 1, found.lastIndex)} to its disk, and acknowledges only what is persisted.`
        : `${server} is still writing its new term to its disk, and sends no reply until that is persisted.`;
    case 'notApplied':
      return `${server} has not yet applied the committed ${entries(found.lastApplied + 1, found.commitIndex)}.`;
    case 'probing':
      return `${server} has rejected an AppendEntries, so leader ${leader} searches backwards for the last entry that both logs have. Its nextIndex for ${server} is ${found.nextIndex}.`;
    case 'messageHeld':
    case 'messageUnderway':
      return `${found.isReply ? `A reply from ${server} to leader ${leader}` : `A message from leader ${leader} to ${server}`} is ${found.kind === 'messageHeld' ? 'held until you deliver it' : `still in flight, and arrives in ${Math.round(found.ms)} ms`}.`;
    case 'messageLost':
      return `A message between leader ${leader} and ${server} ${LOSSES[found.reason]}.`;
    case 'lossyLink':
      return `The link between leader ${leader} and ${server} loses ${found.permille / 10}% of its messages.`;
    case 'awaitsHeartbeat':
      return `Leader ${leader} finds out what ${server} has with its next heartbeat, in ${Math.round(found.ms)} ms.`;
    case 'slow':
      return {
        disk: `The disk of ${server} takes up to ${found.ms} ms for a sync.`,
        restore: `${server} takes ${found.ms} ms to restore a snapshot.`,
        apply: `${server} takes ${found.ms} ms to apply an entry.`,
        link: `A message between ${server} and its leader takes up to ${found.ms} ms.`,
      }[found.part];
    case 'clockJump':
      return `The clock of ${server} jumped by ${found.ms} ms, so its election timer ran out.`;
    case 'clockRate':
      return `The clock of ${server} runs at ${found.permille / 10}% of the normal rate.`;
    case 'position':
      return position(found);
    case 'upToDate':
      return `${server} is up to date: it has the whole log of leader ${leader}${found.lastIndex > 0 ? `, up to entry ${found.lastIndex}` : ', which is empty'}.${found.knowsCommit ? '' : ' Its commitIndex is still lower than the leader’s.'}`;
    case 'campaign':
      return campaign(found);
    case 'cannotWin':
      return [
        `${server} would not win an election.`,
        ...(found.missing.length > 0 ? [`It gets no vote from ${missing(found.missing)}.`] : []),
        ...(found.ahead.length > 0
          ? [
              `${names(found.ahead)} ${found.ahead.length > 1 ? 'have more up-to-date logs' : 'has a more up-to-date log'}.`,
            ]
          : []),
      ].join(' ');
    case 'unawareVoter':
      return `${server} starts no election, because it lacks the entry that makes it a voter.`;
    case 'awaitsTimeout':
      return `No running server leads. The election timer of ${server} runs out in ${Math.round(found.ms)} ms.`;
    default:
      return findingInEnglish(found);
  }
}

const LOSSES: Record<ServerFindingOf<'messageLost'>['reason'], string> = {
  chance: 'was lost',
  cut: 'was lost while the link was cut',
  crashed: 'was lost while its receiver was down',
  dropped: 'was dropped',
  full: 'was lost because too many messages were waiting',
};

const entries = (first: number, last: number): string =>
  first === last ? `entry ${first}` : `entries ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`;

function notMember({ server, viewer, why, isUnaware }: ServerFindingOf<'notMember'>): string {
  const cause = {
    removed: `S${server} was removed from the configuration`,
    leftOut: `A forced recovery has left S${server} out of the configuration`,
    notAdded: `S${server} is not in the configuration`,
  }[why];
  const whose = viewer === server ? '' : ` of S${viewer}, which sends it no entries`;
  return `${cause}${whose}.${isUnaware ? ` By its own configuration, S${server} is still a member.` : ''}`;
}

function learner({ server, isCaughtUp, isUnaware, refusal }: ServerFindingOf<'learner'>): string {
  return [
    `S${server} is a learner, so it does not count towards a majority.`,
    ...(isUnaware ? [`By its own configuration, S${server} is still a voter.`] : []),
    ...(refusal ? [`A request to promote it was refused at step ${refusal.step}.`] : []),
    ...(isCaughtUp === null
      ? []
      : [
          isCaughtUp
            ? 'It becomes a voter only when you promote it.'
            : 'Its leader does not yet count it as caught up.',
        ]),
  ].join(' ');
}

function unreachable({ server, leader, why, way }: ServerFindingOf<'unreachable'>): string {
  const link = {
    both: `between leader S${leader} and S${server}`,
    toServer: `from leader S${leader} to S${server}`,
    toLeader: `from S${server} to leader S${leader}`,
  }[way];
  const fault = { cut: 'is cut', flapping: 'is flapping', held: 'is held', lost: 'loses every message' }[why];
  const effect = way === 'toLeader' ? `S${leader} gets no replies` : `S${server} gets no entries`;
  return `The link ${link} ${fault}, so ${effect}${why === 'flapping' ? ' while it is down' : ''}.`;
}

function position(found: ServerFindingOf<'position'>): string {
  const { server, leader, sharedIndex, lastIndex, leaderLastIndex, matchIndex } = found;
  const holds =
    sharedIndex < leaderLastIndex
      ? `S${server} lacks ${entries(sharedIndex + 1, leaderLastIndex)} of leader S${leader}.`
      : `S${server} has all the entries of leader S${leader}.`;
  const extra =
    sharedIndex < lastIndex
      ? ` Its own ${entries(sharedIndex + 1, lastIndex)} ${lastIndex > sharedIndex + 1 ? 'are' : 'is'} not in the log of S${leader}.`
      : '';
  if (matchIndex === null) return `${holds}${extra} S${leader} does not know yet which entries S${server} has.`;
  return `${holds}${extra}${matchIndex === sharedIndex ? '' : ` The matchIndex that S${leader} has for S${server} is ${matchIndex}.`}`;
}

function campaign({ server, term, pre, step, refusals, votes }: ServerFindingOf<'campaign'>): string {
  const start = votes
    ? findingInEnglish({ kind: 'electing', server, term, pre, ...votes })
    : `S${server} did not win its ${pre ? 'pre-vote' : 'election'} for term ${term}, which began at step ${step}.`;
  const byReason = Map.groupBy(refusals, ({ reason }) => because(reason, 1));
  return [
    start,
    ...[...byReason.values()].flatMap((same) =>
      same[0]
        ? `${names(same.map((one) => one.server))} refused, because ${because(same[0].reason, same.length)}.`
        : [],
    ),
    ...(votes?.missing.length ? [`S${server} waits for ${missing(votes.missing)}.`] : []),
  ].join(' ');
}

function because(reason: RefusedVote['reason'], voters: number): string {
  const [subject, was] = voters > 1 ? ['they', 'were'] : ['it', 'was'];
  switch (reason.type) {
    case 'staleTerm':
      return `${subject} ${was} already in term ${reason.currentTerm}`;
    case 'alreadyVoted':
      return `${subject} had already voted for S${reason.votedFor}`;
    case 'logBehind':
      return `${voters > 1 ? 'their logs' : 'its log'} ${was} more up to date`;
    case 'leaderAlive':
      return `${subject} assumed that a leader was alive`;
  }
}
