// Terms and elections.

import { capitalize } from '../../../www/src/util/capitalize.js';
import { CONSEQUENCES, type Pair } from '../symptoms/consequences.js';
import type { Message } from '../types.js';
import type { N, S, Sent, Wordings } from './wording.js';

type LastReply = N<'from' | 'replyTerm'> & { last: 'unasked' | 'stale' | 'refused' | 'repeated' | null };

const STEP_DOWN: Pair = [
  'Before you handle any request or reply with a higher term, set currentTerm to it, set votedFor to null and become a follower.',
  '处理任何任期更高的请求或响应之前，先更新 currentTerm，把 votedFor 置为 null，并转为 Follower。',
];

const COUNT_VOTES: Pair = [
  'Count a vote only while you are a candidate, only if it is granted for your current term, and once per voter. A majority is more than half of all servers, yourself included.',
  '只在身为 Candidate 时计票，只计当前任期的赞成票，每个节点只计一次。多数派是指超过全部节点（包括自己）的一半。',
];

export const ELECTIONS = {
  /** `currentTerm` falls. */
  termDecreased: (v: N<'from' | 'to'>) => ({
    text: [
      `S${v.server} lowered currentTerm from ${v.from} to ${v.to}.`,
      `S${v.server} 把 currentTerm 从 ${v.from} 降到了 ${v.to}。`,
    ],
    consequence: CONSEQUENCES.twoLeaders,
    hint: ['Adopt the term of a message only if it is higher than yours.', '只有消息的任期比自己的高时，才采用它。'],
    see: ['staleTerm', 'old-terms-are-ignored', 'I9'],
    facts: [
      { type: 'currentTermWas', server: v.server, number: v.from },
      { type: 'nowIs', number: v.to },
    ],
  }),
  /** A server does not adopt the higher term of a message. It fails if it accepts a leader's request that way. */
  higherTermIgnored: (v: N<'from' | 'term' | 'currentTerm'> & S<'type' | 'role'> & { accepted: boolean }) => ({
    text: [
      `S${v.server}, a ${v.role}, ${v.accepted ? 'accepted' : 'received'} ${v.type} with term ${v.term} from S${v.from}, but stayed in term ${v.currentTerm}.`,
      `S${v.server}（${capitalize(v.role)}）${v.accepted ? '接受' : '收到'}了 S${v.from} 发来的任期为 ${v.term} 的 ${v.type}，却仍停留在任期 ${v.currentTerm}。`,
    ],
    consequence: [
      'It follows a leader without adopting its term, so a leader of an earlier term could still overwrite its entries.',
      '它承认了这个 Leader，却没有更新任期，因此旧任期的 Leader 仍可能覆盖它的日志。',
    ],
    cost: [
      'In Figure 2, every message with a higher term makes its receiver a follower. Here the server stays outdated until another message makes it adopt the term.',
      'Figure 2 中，任何带有更高任期的消息都会使接收方转为 Follower。现在它要等到别的消息使它更新任期，在此之前一直处于过期状态。',
    ],
    hint: STEP_DOWN,
    see: ['higherTerm', 'higher-term-wins', 'I20'],
  }),
  /** A server adopts a higher term without becoming a follower. A leader fails, and a candidate gets a note. */
  noStepDown: (v: N<'from' | 'term'> & S<'type' | 'role'>) => ({
    text: [
      `S${v.server} adopted the higher term ${v.term} from ${v.type} of S${v.from}, but is a ${v.role} instead of a follower.`,
      `S${v.server} 从 S${v.from} 的 ${v.type} 得知了更高的任期 ${v.term}，但它的角色是 ${capitalize(v.role)}，没有转为 Follower。`,
    ],
    consequence: CONSEQUENCES.twoLeaders,
    cost: [
      'In Figure 2 it becomes a follower. As a candidate, it competes in a term in which another server has a head start.',
      'Figure 2 中它应转为 Follower。继续当 Candidate，就是在别的节点已经抢先的任期里再去竞争。',
    ],
    hint: STEP_DOWN,
    see: ['higherTerm', 'higher-term-wins', 'I20'],
  }),
  /** A message has a term above its sender's. */
  messageTerm: (v: Sent & N<'currentTerm'>) => ({
    text: [
      `S${v.server} sent ${v.type} with term ${v.term}, but its currentTerm is ${v.currentTerm}.`,
      `S${v.server} 发送的 ${v.type} 任期为 ${v.term}，而它的 currentTerm 是 ${v.currentTerm}。`,
    ],
    hint: ["Every message carries its sender's currentTerm.", '每条消息都应携带发送方的 currentTerm。'],
    see: ['higherTerm', 'higher-term-wins', 'I13'],
    facts: [
      { type: 'inTerm', server: v.server, term: v.currentTerm },
      { type: 'messageCarries', message: v.type, to: v.to, term: v.term },
    ],
  }),
  /**
   * A vote is cleared or changed within a term.
   * It fails once a second vote is sent, unless the first was the server's own and never counted.
   */
  voteChanged: (v: N<'term' | 'first'> & { second: number | null; sent: boolean }) => ({
    text: [
      `S${v.server} voted for S${v.first} in term ${v.term}, and then ${v.second ? `${v.sent ? 'for' : 'set votedFor to'} S${v.second}` : 'cleared votedFor'} in the same term.`,
      `S${v.server} 在任期 ${v.term} 已投票给 S${v.first}，随后又在同一任期${v.second ? `${v.sent ? '投票给' : '把 votedFor 改成了'} S${v.second}` : '清空了 votedFor'}。`,
    ],
    cost:
      v.first === v.server
        ? [
            'In Figure 2, a vote stays for the whole term. Its own vote may either count towards its own majority or go to another server, but never both.',
            'Figure 2 中，投票记录在整个任期内不变。自己的这一票要么计入自己的多数派，要么改投其他节点，不能两者兼有。',
          ]
        : [
            'In Figure 2, a vote stays for the whole term. This is safe only as long as it sends no vote to another candidate of that term.',
            'Figure 2 中，投票记录在整个任期内不变。只有不再给该任期的其他 Candidate 投票，这样做才是安全的。',
          ],
    consequence: CONSEQUENCES.twoLeaders,
    hint: [
      'Record every vote in votedFor, your own as a candidate too. Grant a vote only if votedFor is null or that candidate, and clear it only when the term increases.',
      '每次投票（包括 Candidate 投给自己）都要记入 votedFor。只有 votedFor 为 null 或就是该 Candidate 时才能投票；只有任期增加时才清空它。',
    ],
    see: ['voteOnce', 'forget-the-vote', 'I10'],
    ...(v.second && {
      facts: [
        { type: 'voted', server: v.server, candidate: v.first, term: v.term },
        { type: 'voted', server: v.server, candidate: v.second, term: v.term },
      ],
    }),
  }),
  /** A vote in `votedFor` is replaced by the leader of the term. */
  voteForLeader: (v: N<'term' | 'first'> & { second: number | null }) => ({
    text: [
      `S${v.server} voted for S${v.first} in term ${v.term}, and set votedFor to the leader S${v.second} when it heard from it.`,
      `S${v.server} 在任期 ${v.term} 投票给了 S${v.first}，收到 Leader S${v.second} 的消息后又把 votedFor 改成了它。`,
    ],
    cost: [
      'In Figure 2, a vote stays for the whole term. The term has its leader, so this costs nothing, but votedFor no longer tells who got the vote.',
      'Figure 2 中，投票记录在整个任期内不变。该任期已有 Leader，所以没有危害，只是 votedFor 不再反映真实的投票。',
    ],
    hint: ['Keep the leader in a field of its own.', '用单独的字段记录 Leader。'],
    see: ['voteOnce', 'forget-the-vote'],
  }),
  /** The first request of a new term is accepted only when it arrives again. */
  newTermSkipped: (v: N<never> & S<'type'>) => ({
    text: [
      `S${v.server} adopted the higher term of an ${v.type}, but did not accept the request until it came again.`,
      `S${v.server} 采用了 ${v.type} 中更高的任期，但直到请求再次到达才接受它。`,
    ],
    cost: [
      'In Figure 2, the request is handled in the new term. Here the leader has to send it again.',
      'Figure 2 中，节点会接着在新任期里处理这个请求。现在 Leader 只能再发一次。',
    ],
    hint: [
      'After you adopt a higher term, go on to handle the request.',
      '更新任期之后不要直接返回，继续处理这个请求。',
    ],
    see: ['higherTerm', 'higher-term-wins'],
  }),
  /** A server grants a `RequestVote` of an earlier term. */
  staleVote: (v: N<'candidate' | 'term' | 'currentTerm'>) => ({
    text: [
      `S${v.server} is in term ${v.currentTerm}, but granted the RequestVote of S${v.candidate} for the earlier term ${v.term}.`,
      `S${v.server} 已处于任期 ${v.currentTerm}，却同意了 S${v.candidate} 在旧任期 ${v.term} 发出的 RequestVote。`,
    ],
    consequence: CONSEQUENCES.lostEntry,
    hint: ['Refuse a request whose term is lower than currentTerm.', '请求的任期小于 currentTerm 时，应当拒绝。'],
    see: ['voteTerm', 'old-terms-are-ignored'],
  }),
  /** A server accepts an `AppendEntries` of an earlier term. */
  staleAccepted: (v: N<'from' | 'term' | 'currentTerm'>) => ({
    text: [
      `S${v.server} is in term ${v.currentTerm}, but accepted AppendEntries from S${v.from}, the leader of the earlier term ${v.term}.`,
      `S${v.server} 已处于任期 ${v.currentTerm}，却接受了旧任期 ${v.term} 的 Leader S${v.from} 发来的 AppendEntries。`,
    ],
    consequence: CONSEQUENCES.lostEntry,
    hint: [
      'If the term of a request is lower than currentTerm, reply with success: false and change nothing.',
      '请求的任期小于 currentTerm 时，回复 success: false，不做任何修改。',
    ],
    see: ['appendTerm', 'old-terms-are-ignored'],
  }),
  /** A server votes for a candidate whose log is less up to date than its own. */
  electionRestriction: (
    v: N<'candidate' | 'lastLogIndex' | 'lastLogTerm' | 'lastIndex' | 'lastTerm' | 'snapshot'>,
  ) => ({
    text: [
      `S${v.server} voted for S${v.candidate}, whose log is less up to date: it ends at index ${v.lastLogIndex} with term ${v.lastLogTerm}, and that of S${v.server} at index ${v.lastIndex} with term ${v.lastTerm}.`,
      `S${v.server} 投票给了日志比自己旧的 S${v.candidate}：对方最后一个条目的索引为 ${v.lastLogIndex}、任期为 ${v.lastLogTerm}，而自己的索引为 ${v.lastIndex}、任期为 ${v.lastTerm}。`,
    ],
    consequence: CONSEQUENCES.lostEntry,
    hint:
      v.lastIndex === v.snapshot
        ? [
            'When all entries are compacted, the index and term of your last entry are those of the snapshot.',
            '所有条目都被压缩后，最后一个条目的索引和任期就是快照的索引和任期。',
          ]
        : [
            'Compare the terms of the last entries first. Only if they are equal, compare the last indexes.',
            '先比较最后一个条目的任期；任期相同时，再比较最后的索引。',
          ],
    see: ['voteLog', 'election-restriction', 'I4'],
  }),
  /** A `RequestVote` misstates the last entry. Overstating it fails, and understating it gets a note. */
  wrongLastLog: (v: N<'lastLogIndex' | 'lastLogTerm' | 'lastIndex' | 'lastTerm'>) => ({
    text: [
      `S${v.server} asked for votes with lastLogIndex ${v.lastLogIndex} and lastLogTerm ${v.lastLogTerm}, but its log ends at index ${v.lastIndex} with term ${v.lastTerm}.`,
      `S${v.server} 请求投票时 lastLogIndex 为 ${v.lastLogIndex}、lastLogTerm 为 ${v.lastLogTerm}，但它最后一个条目的索引为 ${v.lastIndex}、任期为 ${v.lastTerm}。`,
    ],
    consequence: CONSEQUENCES.lostEntry,
    cost: [
      'In Figure 2, a candidate names its last entry. Claiming less is safe, but loses votes that it deserves.',
      'Figure 2 中，Candidate 如实报告最后一个条目。少报是安全的，但会失去本该得到的选票。',
    ],
    hint: [
      'Send the index and term of your last entry. For an empty log, send those of the snapshot, or 0.',
      '应发送最后一个条目的索引和任期。日志为空时取快照的索引和任期，没有快照则为 0。',
    ],
    see: ['startElection', 'election-restriction'],
  }),
  /** A server becomes leader without a majority of the votes of its term. */
  noMajority: (v: N<'term' | 'votes' | 'needed' | 'servers'> & LastReply & { votedFor: number }) => ({
    text: [
      `S${v.server} became the leader of term ${v.term} with ${v.votes} of ${v.servers} votes for that term${v.votedFor === v.server ? ', its own included' : `, having given its own to S${v.votedFor}`}. It needs ${v.needed}.${miscounted(v)[0]}`,
      `S${v.server} 成为了任期 ${v.term} 的 Leader，但在该任期只得到 ${v.servers} 票中的 ${v.votes} 票（${v.votedFor === v.server ? '含自己的一票' : `自己的一票已投给 S${v.votedFor}`}），需要 ${v.needed} 票。${miscounted(v)[1]}`,
    ],
    consequence: CONSEQUENCES.twoLeaders,
    hint:
      v.votedFor === v.server
        ? COUNT_VOTES
        : [
            'A server has one vote in a term. A candidate that counts its own records it in votedFor, and refuses the other candidates.',
            '每个节点在一个任期内只有一票。Candidate 既然计入了自己的一票，就要把它记入 votedFor，并拒绝其他 Candidate。',
          ],
    see: ['winElection', 'quorum-overlap', 'I1'],
  }),
  /** A server steps down, and then leads the same term again. */
  electedTwice: (v: N<'term'>) => ({
    text: [
      `S${v.server} had stopped leading term ${v.term}, and became its leader again.`,
      `S${v.server} 已不再是任期 ${v.term} 的 Leader，却再次成为该任期的 Leader。`,
    ],
    hint: COUNT_VOTES,
    see: ['winElection', 'first-election', 'I14'],
  }),
  /** Two servers lead the same term. */
  twoLeaders: (v: N<'other' | 'term'>) => ({
    text: [
      `S${v.other} and S${v.server} were both elected leader of term ${v.term}.`,
      `S${v.other} 和 S${v.server} 都当选了任期 ${v.term} 的 Leader。`,
    ],
    hint: COUNT_VOTES,
    see: ['winElection', 'split-brain', 'I1'],
    facts: [
      { type: 'ledTerm', server: v.other, term: v.term },
      { type: 'leadsTerm', server: v.server, term: v.term },
    ],
  }),
  /** A server sends `AppendEntries` or `InstallSnapshot` for a term that it has not won. */
  notLeader: (v: N<'term'> & S<'role'> & { type: Message['type'] }) => ({
    text: [
      `S${v.server}, a ${v.role}, sent ${v.type} for term ${v.term}, which it has not won.`,
      `S${v.server}（${capitalize(v.role)}）发送了任期 ${v.term} 的 ${v.type}，但它并未赢得该任期的选举。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint: [
      'Check that you are still the leader when the heartbeat timer fires and when a reply arrives. A leader sends its currentTerm.',
      '心跳定时器触发或收到响应时，先确认自己仍是 Leader。Leader 发送的任期应是自己的 currentTerm。',
    ],
    see: ['heartbeat', 'higher-term-wins', 'I35'],
  }),
  /** A follower or candidate has no timer that could start an election. */
  noElectionTimer: (v: N<never> & S<'role' | 'handler'> & { timers: string[] }) => ({
    text: [
      `After ${v.handler}, S${v.server} is a ${v.role} without ${v.timers.length > 0 ? "the timer 'election', which starts its elections" : 'any timer'}. It cannot start an election until it sets one.`,
      `${v.handler} 执行后，S${v.server} 是 ${capitalize(v.role)}，却没有${v.timers.length > 0 ? "用来发起选举的 'election' 定时器" : '任何定时器'}。设置定时器之前，它无法发起选举。`,
    ],
    hint: [
      "Call ctx.setTimer('election', 150 + 150 * ctx.random()) in the constructor, when you start an election and when you step down as leader. A timer fires only once, so a periodic one must be set again each time.",
      "在构造函数中、发起选举时以及 Leader 退位时，调用 ctx.setTimer('election', 150 + 150 * ctx.random())。定时器只触发一次，周期性的定时器每次都要重新设置。",
    ],
    see: ['electionTimeout', 'first-election'],
  }),
  /** Refusing a vote restarts the election timer. */
  refusalResetsTimer: (v: N<'candidate'>) => ({
    text: [
      `S${v.server} refused its vote to S${v.candidate}, but restarted its election timer.`,
      `S${v.server} 拒绝给 S${v.candidate} 投票，却重置了选举定时器。`,
    ],
    cost: [
      'In Figure 2, only a granted vote restarts it. A candidate that cannot win now delays the election of one that can.',
      'Figure 2 中，只有投出赞成票才会重置。现在，无法当选的 Candidate 会推迟能当选的节点发起选举。',
    ],
    hint: [
      'A follower restarts the timer when it grants a vote or hears from the current leader. A higher term alone does not restart it.',
      'Follower 只在投出赞成票或收到现任 Leader 的消息时重置定时器。仅仅看到更高的任期不应重置。',
    ],
    see: ['electionTimeout', 'election-restriction'],
  }),
} satisfies Wordings;

function miscounted({ last, from, replyTerm }: LastReply): Pair {
  if (last === 'unasked') return [' It was not a candidate.', '它当时并不是 Candidate。'];
  if (last === 'stale')
    return [
      ` The last reply, from S${from}, was for term ${replyTerm}.`,
      `最后一个响应来自 S${from}，属于任期 ${replyTerm}。`,
    ];
  if (last === 'refused')
    return [` The last reply, from S${from}, was a refusal.`, `最后一个响应来自 S${from}，是拒绝票。`];
  return last ? [' One vote arrived twice.', '其中有一张票重复到达。'] : ['', ''];
}
