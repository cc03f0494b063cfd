import type { Hit } from '../model/breakpoints.js';
import type {
  Appearance,
  ExpectationView,
  Failure,
  FrameMessage,
  FrameServer,
  Happening,
  MessageKind,
  MessageView,
  RuleName,
  RuleView,
  ServerView,
  Words,
} from '../model/index.js';
import type { Mark } from '../model/timeline-marks.js';
import { client } from './en-client.js';
import { cluster } from './en-cluster.js';
import { englishEvent, englishMessage } from './en-events.js';
import { logs } from './en-logs.js';
import { tour } from './en-tour.js';
import { decimal, tenths } from './numbers.js';

/** The English words. Those of the protocol itself (RequestVote, nextIndex …) are the paper's in every language. */
export const en = {
  /** This language, as documents name it. */
  tag: 'en',
  /** The text of a scenario in this language. */
  words: (text: Words): string => text.en,

  // ------------------------------------------------------------ servers
  role: {
    follower: 'Follower',
    preCandidate: 'Pre-candidate',
    candidate: 'Candidate',
    leader: 'Leader',
    crashed: 'Crashed',
    paused: 'Paused',
  } as Record<Appearance, string>,
  roleLetter: { follower: 'F', preCandidate: 'P', candidate: 'C', leader: 'L', crashed: '✕', paused: '‖' } as Record<
    Appearance,
    string
  >,
  term: 'Term',
  termShort: (term: number): string => `T${term}`,
  votedFor: (id: number): string => `voted S${id}`,
  votes: (granted: number, voters: number): string => `${granted} of ${voters} votes`,
  serverLabel: (server: FrameServer, look: Appearance): string =>
    `S${server.id}, ${en.role[look].toLowerCase()}, term ${server.term}, log ${server.lastIndex}, commit ${server.commitIndex}`,
  serverTitle: (id: number, look: Appearance): string => `Server ${id} · ${en.role[look]}`,
  ringLabelCompact: 'The cluster. Up and down move between servers, messages and links.',
  ringLabel:
    'The cluster. Up and down move between servers, messages and links; drag around some servers or between them to cut them off, and from one server to another to change their link.',

  // ------------------------------------------------------------ messages and links
  messageLabel: (message: FrameMessage, kind: string): string =>
    `${kind} from server ${message.from} to ${message.to}, term ${message.term}${message.success < 0 ? '' : message.success === 1 ? ', yes' : ', no'}${message.entries > 0 ? `, ${message.entries} entries` : ''}`,
  messageName: (message: { kind: MessageKind; from: number; to: number; id: number }): string =>
    `${message.kind} S${message.from} to S${message.to} (message ${message.id})`,
  linkTitle: (a: number, b: number): string => `Link S${a} – S${b}`,
  messageGone: 'This message has arrived or was lost.',
  more: (count: number): string => `and ${count} more`,
  held: 'held',
  arrives: (timeMs: number): string => `arrives at ${en.ms(timeMs)}`,
  deliver: 'Deliver',
  drop: 'Drop',
  duplicate: 'Duplicate',
  delay: (ms: number): string => `+${ms} ms`,
  hold: 'Hold',
  release: 'Release',
  cut: 'Cut',
  mend: 'Mend',
  cutOneWay: (a: number, b: number): string => `Cut S${a} → S${b} only`,
  mendOneWay: (a: number, b: number): string => `Mend S${a} → S${b}`,
  legendLabel: 'Shapes of messages',
  legend: {
    requestVote: 'RequestVote',
    preVote: 'PreVote',
    appendEntries: 'AppendEntries',
    heartbeat: 'heartbeat',
    yes: 'reply: yes',
    no: 'reply: no',
    installSnapshot: 'InstallSnapshot',
    timeoutNow: 'TimeoutNow',
    readIndex: 'ReadIndex',
  },

  // ------------------------------------------------------------ inspector
  nothingSelected: 'Select a server, a message or a link.',
  crash: 'Crash',
  restart: 'Restart',
  pauseServer: 'Freeze',
  resume: 'Thaw',
  timeout: 'Time out',
  heartbeat: 'Heartbeat now',
  propose: 'Propose here',
  proposal: (index: number): string => `p=${index}`,
  none: 'none',
  onDisk: (value: string | number): string => `(on disk: ${value})`,
  lastEntry: (index: number, term: number): string => (index === 0 ? 'empty' : `index ${index}, term ${term}`),
  leaderKnown: 'leader it knows',
  voters: 'voters',
  configuration: ({ voters, votersOutgoing, learners }: ServerView['configuration']): string =>
    [
      servers(voters),
      votersOutgoing.length > 0 ? `and a majority of ${servers(votersOutgoing)} (joint)` : '',
      learners.length > 0 ? `learners ${servers(learners)}` : '',
    ]
      .filter((part) => part !== '')
      .join(' · ') || 'no cluster',
  snapshot: 'snapshot',
  snapshotFact: ({ lastIncludedIndex, lastIncludedTerm, bytes }: NonNullable<ServerView['snapshot']>): string =>
    `up to index ${lastIncludedIndex}, term ${lastIncludedTerm}, ${bytes} bytes`,
  takingSnapshot: 'taking a snapshot',
  upTo: (index: number): string => `up to index ${index}`,
  lease: 'lease',
  leaseHeld: 'held: reads need no round of heartbeats',
  progressWord: ({ state, snapshot, catchUp }: ServerView['progress'][number]): string =>
    [
      snapshot ? `${state} ${snapshot.sent} of ${snapshot.total} bytes` : state,
      catchUp ? `learner, ${catchUp.rounds} rounds${catchUp.caughtUp ? ', caught up' : ''}` : '',
    ]
      .filter((part) => part !== '')
      .join(' · '),
  progressCaption: 'What this leader knows about the others',
  peer: 'peer',
  progressState: 'state',
  stateMachine: 'State machine',
  empty: 'empty',
  sentAt: 'sent at',
  arrivesAt: 'arrives at',
  whySent: 'Why was it sent?',

  // ------------------------------------------------------------ events
  stallTitle: 'Why is nothing happening?',
  why: 'Why?',
  /** What happened, in a sentence. */
  happened: (event: Happening): string => englishEvent(event),
  messageLine: ({ data }: MessageView): string => englishMessage(data),
  /** What waits at a server. */
  hindrances: ({ commitBlocked, transferBlocked, readBlocked }: ServerView): string[] =>
    [commitBlocked, transferBlocked, readBlocked].filter((text) => text !== null),
  close: 'Close',

  // ------------------------------------------------------------ transport
  transportLabel: 'Playback',
  play: 'Play',
  pause: 'Pause',
  toStart: 'To the start',
  toEnd: 'To the end of what has been run',
  stepBack: 'Step back',
  stepForward: 'Step',
  stepOf: (step: number, head: number): string => `step ${step} of ${head}`,
  scrubber: 'Moment of the run',
  speed: 'Speed',
  speedValue: (speed: number): string => {
    if (speed === Number.POSITIVE_INFINITY) return 'full speed';
    if (speed < 0.95) return `1/${Math.round(1 / speed)} real time`;
    return speed < 1.05 ? 'real time' : `${Math.round(speed)} × real time`;
  },
  hurry: 'quiet, faster',
  hurryHint: 'Nothing is in flight: this stretch passes six times as fast',
  ms: (timeMs: number): string => `${tenths(timeMs)} ms`,
  fork: 'Fork',
  markName: ({ kind, term, server, broken }: Mark): string =>
    `${MARKS[kind]}${broken ? `: ${broken.name}` : ''}${kind === 'election' || kind === 'leader' ? `, term ${term}` : ''}${server === null ? '' : `, S${server}`}`,
  noMark: (direction: number): string => (direction > 0 ? 'No mark after this.' : 'No mark before this.'),
  forkHint: 'Open a new branch at this moment; the old one is kept',
  branch: 'Branch',
  /** The engine calls them `main` and `branch 1` until somebody gives them a name. */
  branchTitle: (name: string): string => name,

  // ------------------------------------------------------------ faults and clients
  faultsLabel: 'Faults',
  partition: 'Partition',
  heal: 'Heal',
  partitionTitle: 'Cut the cluster apart',
  partitionHint:
    'Pick one side, by number keys or here, then Enter. Or drag a line across the ring or a loop around some servers. M picks the server that has the focus.',
  cutApart: 'Cut apart',
  cancel: 'Cancel',
  client: 'Client',
  writeLabel: 'Ask as a client',
  key: 'Key',
  value: 'Value',

  cluster,
  form: client,
  logs,
  tour,
  /** Words that come with what they are for. */
  panelWords: () => import('./en-panels.js').then(({ panelWords }) => panelWords),
  author: () => import('./en-author.js').then(({ author }) => author),
  contrast: () => import('./en-contrast.js').then(({ contrast }) => contrast),

  // ------------------------------------------------------------ rules, violations, expectations
  modified: (count: number): string =>
    count === 1 ? 'Modified Raft: 1 rule off' : `Modified Raft: ${count} rules off`,
  modifiedWithout: (rules: RuleName[]): string =>
    `Modified Raft: ${rules.slice(0, 2).join(', ')}${rules.length > 2 ? ', …' : ''} off`,
  checks: 'Checks',
  modifiedHint: (rules: string[]): string =>
    `This is not Raft as published. Off, if only for a while: ${rules.join('; ')}`,
  tryRule: (name: string, on: boolean): string => `${name}: ${on ? 'on' : 'off'}`,
  ruleName: (rule: RuleName): string => RULES[rule] ?? rule,
  ruleProtects: ({ protects }: RuleView): string => protects,
  /** Where a rule comes from: `§5.4.1`, `dissertation §9.6`. */
  section: (text: string): string => text,
  invariantName: (_id: string, name: string): string => name,
  claims: (held: number, all: number): string => `${held} of ${all} claims held so far`,
  expectation: { pending: 'not decided yet', held: 'held', failed: 'failed' },
  /** What is claimed; what went wrong with its line of the script, if that is what is known. */
  claim: ({ text }: ExpectationView): string => text || 'always true',
  /** What went wrong. */
  error: ({ message }: Failure): string => message,

  // ------------------------------------------------------------ from run to run
  /** Other runs than the reader's own, by what it was left for, and the way back. */
  visits: {
    found: 'This run was found for you. Your own is kept.',
    file: 'This run is from a file. Your own is kept.',
    preview: 'This is a preview of your scenario. Your own run is kept.',
    anew: 'This is a new run. Your own is kept.',
    other: 'This is your run again. The other one is kept, too.',
    back: 'Back to my run',
    toOther: 'To the other run',
    backOnce: 'Back to the run before',
    isBack: 'This is your run again.',
  },
  resumed: 'Your run is as you left it. “Start over” begins a new one.',
  opening: (name: string): string => `Opening ${name} …`,
  oneFile: 'One file at a time, please.',
  dropHere: 'Drop a recording, a scenario or a trace here',
  stoppedAt: ({ ids, step }: Hit): string =>
    `Stopped at ${ids.length === 1 ? 'breakpoint' : 'breakpoints'} ${ids.join(', ')}, step ${step}.`,
  noBreakpoint: 'No breakpoint is enabled.',
  searching: 'Running to the next hit …',
  notFound: (step: number): string => `No breakpoint is hit up to step ${decimal(step)}. You are back where you were.`,

  // ------------------------------------------------------------ the whole
  panels: {
    inspect: 'Inspect',
    messages: 'Messages',
    events: 'Events',
    why: 'Why',
    diagram: 'Diagram',
    rules: 'Rules',
    history: 'Clients',
    metrics: 'Metrics',
    chaos: 'Chaos',
    explorer: 'Explorer',
    branches: 'Branches',
    breakpoints: 'Breakpoints',
    author: 'Author',
    share: 'Share',
  },
  layouts: { sandbox: 'Sandbox', lab: 'Lab' },
  layoutsLabel: 'View',
  closeSheet: 'Close',
  legendTitle: 'Legend',
  panelsLabel: 'Details',
  reset: 'Start over',
  copyLink: 'Copy a link to this run',
  linkCopied: 'Link copied.',
  copied: 'Copied',
  help: 'Keyboard shortcuts',
  loading: 'Starting the cluster …',
  longRun: (steps: number, full: boolean): string =>
    `${decimal(steps)} steps are recorded. ${full ? 'That is all a page can keep: start over, or go back and act there.' : 'Press play to go on.'}`,
  ended: 'The experiment is over. Press play to see what happens next.',
  moreDeeds: 'What else can happen here',
  undo: 'Undo',
  redo: 'Redo',
  undone: 'Back to the moment before. Redo goes forward again.',
  redone: 'Forward again.',
  nothingToUndo: 'You have done nothing to this run that could be taken back.',
  nothingToRedo: 'There is nothing to do again.',
  forked: (branch: string): string => `You changed the past: this is now ${branch}.`,
  panicTitle: 'This is a bug in raft-playground',
  panicText:
    'The engine of this cluster has stopped in the middle of its work. What it shows can no longer be trusted, so it is shown no longer. Please report it with the text below; it makes the same run again.',
  freshInstance: 'Start a fresh cluster',
  reportLabel: 'Seed and actions for the report',
  copyReport: 'Copy the report',
  loadTitle: 'This cluster could not be started',
  loadText: 'The engine or the scenario could not be loaded.',
  tryAgain: 'Try again',

  // ------------------------------------------------------------ spoken announcements
  saysLeader: (id: number, term: number): string => `Server ${id} became leader in term ${term}.`,
  saysNoLeader: 'There is no leader.',
  saysCommitted: (index: number): string => `Entry ${index} is committed.`,
  saysViolation: (name: string): string => `${name} is violated.`,
  saysState: (playing: boolean): string => (playing ? 'Playing.' : 'Paused.'),
};

const MARKS: Record<Mark['kind'], string> = {
  election: 'Election',
  leader: 'New leader',
  fault: 'Fault',
  violation: 'Violation',
};

function servers(ids: readonly number[]): string {
  return ids.map((id) => `S${id}`).join(' ');
}

const RULES: Record<RuleName, string> = {
  persistVote: 'Votes are on disk before they are sent',
  persistTerm: 'Terms are on disk before they are used',
  persistLog: 'Entries are on disk before they are acknowledged',
  majority: 'A majority decides',
  randomisedTimeout: 'Election timeouts are random',
  redrawTimeout: 'Timeouts are drawn anew each time',
  stepDownOnHigherTerm: 'A higher term makes anyone a follower',
  preVote: 'Pre-vote',
  checkQuorum: 'A leader without a quorum steps down',
  voteStickiness: 'No vote while the leader is heard',
  consistencyCheck: 'AppendEntries consistency check',
  fastBackup: 'Fast backup of nextIndex',
  truncateOnConflict: 'Truncate only on conflict',
  electionRestriction: 'Election restriction',
  commitCurrentTermOnly: 'Count replicas only for the current term',
  noOp: 'A new leader commits a no-op',
  flowControl: 'Flow control',
  readIndex: 'A leader confirms that it leads before it answers a read',
  retainSuffix: 'Entries after a snapshot are kept',
  jointConsensus: 'Joint consensus',
  noOpBeforeConfig: 'A leader commits an entry before it changes the membership',
  catchUpBeforeVote: 'A new server catches up before it votes',
  honestNodes: 'No server votes twice',
  copyOnWrite: 'A server goes on while it takes a snapshot',
  groupCommit: 'Waiting writes share one sync',
  clientSessions: 'A repeated command is carried out once',
  sessionGuarantee: 'A client never reads backwards',
};
