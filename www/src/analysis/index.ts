import { STATUS } from '../engine/frame.js';
import type { EventPayload, Marker, Scenario } from '../engine.js';

export { leaderOf, leadersOf } from '../engine/frame.js';
/** The types that views receive. No view calls the engine itself. */
export type {
  Action,
  BranchView,
  Condition,
  EventPayload,
  EventView,
  ExpectationView,
  ExportFormat,
  Fact,
  Frame,
  FrameMessage,
  FrameServer,
  LogEntryView,
  LogWindow,
  Marker,
  MessageKind,
  MessageView,
  MetricsReport,
  OperationView,
  ReadBlock,
  Role,
  RuleName,
  RuleView,
  Scenario,
  ScriptStep,
  ServerView,
  ViolationView,
} from '../engine.js';
export type { ClientView, ServerDetails } from '../generated/glue.js';
/** The state of servers that run a baseline design, and the consistency checker's result. */
export type {
  ContrastEventView as ContrastEvent,
  ContrastServerView as ContrastServer,
  Design,
  HistoryCheck,
  QuorumsView,
} from '../generated/workshop-glue.js';
export type {
  Bounds,
  Counterexample,
  Diagnosis,
  Exploration,
  ExplorerConfig,
  ExplorerProgress,
  FaultRates,
  HistoryReport,
  Level,
  RatedFaultKind,
  ShrinkProgress,
  ShrunkFailure,
  Style,
  SweepResult,
  Symptom,
} from '../workshop.js';

/** A text of a scenario, in English and perhaps in other languages. */
export type Words = Scenario['title'];

/** The event of a marker, in the form from which its text is formatted. */
export function payloadOf({ event: kind, data, server }: Marker): EventPayload {
  return { kind, data, server } as EventPayload;
}

export type { Failure } from '../engine/error.js';

/** What the user has selected. */
export type Selection =
  { kind: 'server'; id: number } | { kind: 'message'; id: number } | { kind: 'link'; a: number; b: number };

/** The enumerated values of a frame, as in `engine/frame.ts`. */
export const ROLE_NAMES = ['follower', 'preCandidate', 'candidate', 'leader'] as const;
export const STATUS_NAMES = ['up', 'crashed', 'paused'] as const;
export const KIND_NAMES = [
  'RequestVote',
  'RequestVoteReply',
  'PreVote',
  'PreVoteReply',
  'AppendEntries',
  'AppendEntriesReply',
  'InstallSnapshot',
  'InstallSnapshotReply',
  'TimeoutNow',
  'ReadIndex',
  'ReadIndexReply',
] as const;

/** How a server looks: down and paused hide its role. */
export type Appearance = (typeof ROLE_NAMES)[number] | 'crashed' | 'paused';

export function appearance(server: { status: number; role: number }): Appearance {
  if (server.status === STATUS.crashed) return 'crashed';
  if (server.status === STATUS.paused) return 'paused';
  return ROLE_NAMES[server.role] ?? 'follower';
}

const TINT_COUNT = 8;
/** The name of a term's colour, as a class and as a token of `tokens.css`. */
export type TermTint = `term-${0 | 1 | 2 | 3 | 4 | 5 | 6 | 7}`;

/** Terms are drawn in eight tints, always together with their number. */
export function termTint(term: number): TermTint {
  return `term-${term % TINT_COUNT}` as TermTint;
}

/**
 * The number of servers in a bit set of a frame. Bits beyond 31 do not survive JavaScript's bit operators, hence the
 * division; there are at most 25 servers.
 */
export function countBits(bits: number): number {
  let count = 0;
  for (let rest = bits; rest > 0; rest = Math.floor(rest / 2)) count += rest % 2;
  return count;
}

/** A server that has never been part of the cluster. It waits with an empty log to be added, and is not drawn until then. */
export function isSpare(server: { member: number; voters: number; term: number; lastIndex: number }): boolean {
  return server.member === 0 && server.voters === 0 && server.term === 0 && server.lastIndex === 0;
}
