// Reads what the logs of a post contain during its whole story, and which indexes each caption is about.

import { drawnServers, type MemberStatus, readMembership } from '../../../analysis/cluster/membership.js';
import { isOldLeader, newestServer } from '../../../analysis/cluster/newest.js';
import type { LogEntryView } from '../../../analysis/index.js';
import type { Run, RunState } from '../../../engine/run.js';
import { serverNames } from '../../../i18n/named.js';
import type { GivenLogs } from '../../../scenario/given-logs.js';
import { aliasOf } from '../../../scenario/presentation/aliases.js';
import { type Highlight, hasEntry, reveals, targetsOf } from '../../../scenario/presentation/highlight.js';
import {
  conflictOf,
  type IndexPointer,
  markedIndexes,
  revealedMarks,
} from '../../../scenario/presentation/log-cells.js';
import { endOf, momentAt, type Story, startOf } from '../../../scenario/presentation/story.js';
import { describeLogRow } from '../../../ui/describe-server.js';
import { drawnLog, lastDiscardedIndex } from '../../shared/logs/kept-entries.js';
import { describeShown, progressOf } from '../../shared/logs/read.js';
import { contextAt, highlightOf, isNamedIn, labelsInPost, type StepContext } from '../../shared/logs/step-context.js';

/** At one step, this many entries are read from the end of each log, and as many from each highlighted range. */
const MAX_ENTRIES = 128;
/** Conflicts and the values of a caption are looked for in this many entries. */
const RECENT_ENTRIES = 32;
const MAX_TRUNCATIONS = 32;

export interface StoryEntry extends Pick<LogEntryView, 'term' | 'kind'> {
  /** See `labelsInPost`. */
  labels: readonly string[];
  /** A caption names it or highlights it. */
  isNamed: boolean;
  isOverwritten: boolean;
}

/** All that is ever drawn at one index. */
export interface StoryColumn {
  entries: Map<string, StoryEntry>;
  /** The most letters, such as M for matchIndex, in one cell at a caption. */
  letters: number;
}

export interface StoryLogs {
  /** From server 1 on. */
  names: readonly string[];
  /** The most servers that are drawn at once. */
  rows: number;
  /** Where all logs are in snapshots when the story starts, or else 1. */
  first: number;
  /** The first column stands for all indexes up to its own. */
  isCompacted: boolean;
  columns: ReadonlyMap<number, StoryColumn>;
  /** The roles that the rows of a figure without the ring end with. */
  roles: ReadonlySet<string>;
  /** For each caption, what `subjectsAt` wants. */
  captions: readonly { step: number; wanted: readonly number[] }[];
}

/** The letters that the figure shows now although its caption does not ask for them. They are taken to be at every caption. */
export function standingMarks(run: Run, story: Story | null, highlight: Highlight): IndexPointer[] {
  const own = revealedMarks(highlightOf(run, story && momentAt(story, run.frame().header)));
  return revealedMarks(highlight).filter((mark) => !own.includes(mark));
}

/** Without a story, only the current step is read. */
export function readStoryLogs(run: Run, story: Story | null, now: StepContext): StoryLogs {
  const { t } = now;
  const standing = standingMarks(run, story, now.highlight);
  const columns = new Map<number, StoryColumn>();
  const roles = new Set<string>();
  let rows = 0;

  function read(state: RunState, context: StepContext, marks: IndexPointer[]): void {
    const frame = state.frame();
    const membership = readMembership(state);
    const servers = drawnServers(frame, membership);
    rows = Math.max(rows, servers.length);
    addEntries(columns, state, context);
    for (const server of servers) {
      const status = membership.servers[server.id - 1] as MemberStatus;
      roles.add(describeLogRow(server, { ...status, isOld: isOldLeader(server, frame, status.peers) }, t));
      const at = markedIndexes({ ...server, progress: progressOf(frame, server.id) });
      const indexes = marks.flatMap((mark) => at[mark] || []);
      for (const index of indexes) {
        const column = columnAt(columns, index);
        column.letters = Math.max(column.letters, indexes.filter((other) => other === index).length);
      }
    }
  }

  const { header } = run.frame();
  const [first, last] = story ? [startOf(story).step, endOf(story).step] : [header.step, header.step];
  const stateAt = (step: number) => (story ? run.at(step) : run);
  const plain = { ...now, highlight: [], caption: '' };
  const captions = (story?.stops ?? []).map((stop) => {
    const context = contextAt(story, stop, highlightOf(run, stop), t);
    const state = run.at(stop.step);
    read(state, context, [...standing, ...revealedMarks(context.highlight)]);
    return { step: stop.step, wanted: subjectsAt(state, context).wanted };
  });
  if (story) for (const step of stepsShowingAll(run, first, last)) read(run.at(step), plain, []);
  if (captions.length === 0) read(stateAt(story?.rest?.step ?? last), story ? plain : now, standing);
  for (const { step, server, data } of truncationsIn(stateAt(last), now.given)) {
    const before = run.at(Math.max(0, step - 1));
    const log = before.log(server, data.first, Math.min(MAX_ENTRIES, data.last - data.first + 1));
    const described = describeShown(before, log, plain);
    for (const entry of log.entries)
      addEntry(columns, entry, described.get(entry.index)?.labels, now.given).isOverwritten = true;
  }

  const state = stateAt(first);
  const drawn = drawnServers(state.frame(), readMembership(state));
  const names = serverNames(header.servers, t).map((name, i) => [aliasOf(run, i + 1), name].join(' ').trim());
  const compacted = Math.min(...drawn.map((server) => lastDiscardedIndex(state.frame(), server)));
  columnAt(columns, Math.max(1, compacted));
  return { names, rows, first: Math.max(1, compacted), isCompacted: compacted > 1, columns, roles, captions };
}

/** The first and the last step, and as many between them as it takes to see each entry before a snapshot replaces it. */
function stepsShowingAll(run: Run, first: number, last: number): number[] {
  const highest = (step: number, key: 'lastIndex' | 'lastIncludedIndex') =>
    Math.max(
      ...run
        .at(step)
        .frame()
        .servers.map((server) => server[key]),
    );
  const between = (from: number, to: number, depth: number): number[] => {
    if (depth === 0 || to - from < 2 || highest(to, 'lastIncludedIndex') <= highest(from, 'lastIndex')) return [];
    const middle = Math.floor((from + to) / 2);
    return [...between(from, middle, depth - 1), middle, ...between(middle, to, depth - 1)];
  };
  return [first, ...between(first, last, 8), last];
}

const truncationsIn = (state: RunState, given: GivenLogs | undefined) =>
  state
    .lastEvents({ kinds: ['entriesTruncated'], limit: MAX_TRUNCATIONS })
    .filter((event) => event.kind === 'entriesTruncated')
    .filter(({ id }) => id >= (given?.events ?? 0))
    .map(({ step, server, data }) => ({ step, server: Number(server), data }));

/** Adds the latest entries of each log, and the highlighted ones. */
function addEntries(columns: Map<number, StoryColumn>, state: RunState, context: StepContext): void {
  const { highlight, caption, given } = context;
  const meant = targetsOf(highlight, 'entries').map(({ first }) => first);
  for (const { id, lastIndex } of state.frame().servers)
    for (const from of new Set([Math.max(1, lastIndex - MAX_ENTRIES + 1), ...meant])) {
      const log = drawnLog(state, id, from, MAX_ENTRIES);
      const described = describeShown(state, log, context);
      for (const entry of log.entries) {
        const added = addEntry(columns, entry, described.get(entry.index)?.labels, given);
        added.isNamed ||= hasEntry(highlight, id, entry.index, entry.index) || isNamedIn(caption, entry);
      }
    }
}

export function columnAt(columns: Map<number, StoryColumn>, index: number): StoryColumn {
  const column = columns.get(index) ?? { entries: new Map(), letters: 0 };
  columns.set(index, column);
  return column;
}

export function addEntry(
  columns: Map<number, StoryColumn>,
  entry: LogEntryView,
  all: readonly string[] | undefined,
  given: GivenLogs | undefined,
): StoryEntry {
  const { index, term, kind } = entry;
  const { entries } = columnAt(columns, index);
  const labels = labelsInPost(entry, all, given);
  const key = `${term} ${labels[0]}`;
  const added = entries.get(key) ?? { term, kind, labels, isNamed: false, isOverwritten: false };
  entries.set(key, added);
  return added;
}

/** The first indexes of a range. They are more than a window has. */
export const indexesIn = ({ first, last }: { first: number; last: number }): number[] =>
  Array.from({ length: Math.min(RECENT_ENTRIES, last - first + 1) }, (_, i) => first + i);

/** The indexes that a step is about. */
export interface Subjects {
  highlighted: number[];
  /** Those of highlighted snapshots and variables, such as matchIndex. */
  marked: number[];
  /** The caption names their commands. */
  named: number[];
  conflicting: number[];
  overwritten: number[];
  /** All of these, then the newest entry and the ends of shorter logs. The most important is first. */
  wanted: number[];
}

export function subjectsAt(state: RunState, { highlight, caption, given, since = -1 }: StepContext): Subjects {
  const frame = state.frame();
  const servers = drawnServers(frame, readMembership(state));
  const reference = newestServer(frame.servers)?.id ?? 1;
  const ends = servers.map(({ lastIndex }) => lastIndex).sort((a, b) => b - a);
  const highlighted = targetsOf(highlight, 'entries').flatMap(indexesIn);
  const marks = [...revealedMarks(highlight), ...(reveals(highlight, 'commit') ? (['commit'] as const) : [])];
  const marked = servers.flatMap((server) => {
    const at = markedIndexes({ ...server, progress: progressOf(frame, server.id) });
    return marks.flatMap((mark) => at[mark] || []);
  });
  const snapshots = reveals(highlight, 'snapshot')
    ? servers.flatMap((server) => [server.lastIncludedIndex, lastDiscardedIndex(frame, server)])
    : [];
  const [conflicting, named] = [[], []] as [number[], number[]];
  for (const { id, lastIndex } of servers) {
    const { entries, firstIndex } = drawnLog(state, id, Math.max(1, lastIndex - RECENT_ENTRIES + 1), RECENT_ENTRIES);
    const log = state.log(reference, firstIndex, RECENT_ENTRIES);
    for (const entry of entries) {
      if (conflictOf(entry, { log })) conflicting.push(entry.index);
      if (isNamedIn(caption, entry)) named.push(entry.index);
    }
  }
  const overwritten = truncationsIn(state, given)
    .filter(
      ({ step, data }) =>
        step > since ||
        frame.header.violations > 0 ||
        highlighted.some((index) => data.first <= index && index <= data.last),
    )
    .map(({ data }) => data);
  const end = Math.max(...ends, ...overwritten.map(({ last }) => last));
  const distinct = (indexes: number[]) => [...new Set(indexes)].filter((index) => index > 0);
  const descending = (indexes: number[]) => distinct(indexes).sort((a, b) => b - a);
  const subjects = {
    highlighted: distinct(highlighted).filter((index) => index <= end + 1),
    marked: descending([...snapshots, ...marked]),
    named: descending(named),
    conflicting: descending(conflicting).reverse(),
    overwritten: distinct(overwritten.flatMap(indexesIn)),
  };
  return { ...subjects, wanted: distinct([...Object.values(subjects).flat(), ...ends, end]) };
}
