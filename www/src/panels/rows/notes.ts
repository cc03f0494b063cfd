// The words beside a row, such as its vote, and the lines below the rows, such as the quorum.

import { TIMER } from '../../engine/frame.js';
import type { CoreStrings } from '../../i18n/index.js';
import { countVoters } from '../../model/cluster/majority.js';
import { type Detail, hasServer, reveals } from '../../model/figure/highlight.js';
import { abridged } from '../../ui/graphics/abridge.js';
import type { Measure } from '../../ui/graphics/measure.js';
import type { Colour } from '../../ui/graphics/palette.js';
import { wrapped } from '../../ui/graphics/text.js';
import { type Facts, isCampaigning, leadsOrCampaigns, type ServerFacts } from './facts.js';
import { groupsOf, most, unique } from './lists.js';
import { SMALL } from './pen.js';
import { listOf, wordsOf } from './words.js';

export interface Note {
  text: string;
  fill: Colour;
  isState?: boolean;
  isOptional?: boolean;
}

/** What a whole story has decided about its notes. */
export interface Subjects {
  t: CoreStrings;
  measure: Measure;
  /** The keys on which servers disagree at some caption. */
  stateKeys: string[];
  /** What stands before a value in place of its key, if the header names that. */
  statePrefix?: string | undefined;
  hasLog: boolean;
  hasVoters: boolean;
}

/** These borrow the column of the state, as votes do. */
const IN_ROWS: Detail[] = ['timeouts', 'progress', 'durable', 'quorums'];
const MAX_KEYS = 8;
const MAX_STATE_PX = 170;

/** A server that lacks a key only because it is behind does not disagree. */
const disagree = (a: ServerFacts, b: ServerFacts, key: string): boolean =>
  a.state.has(key) && a.state.get(key) !== b.state.get(key) && (b.state.has(key) || b.lastApplied >= a.lastApplied);

export const isDisputed = (key: string, servers: readonly ServerFacts[]): boolean =>
  servers.some((a) => servers.some((b) => disagree(a, b, key)));

/** A row has room for two keys. Those on which the servers disagree at this step are chosen first. */
function keysInRows({ servers }: Facts, { stateKeys }: Subjects): string[] {
  const chosen = unique([...stateKeys.filter((key) => isDisputed(key, servers)), ...stateKeys]).slice(0, 2);
  return stateKeys.filter((key) => chosen.includes(key));
}

/** The most important first. */
export function notesOf(server: ServerFacts, facts: Facts, subjects: Subjects): Note[] {
  const { t, statePrefix, measure } = subjects;
  const stateKeys = keysInRows(facts, subjects);
  const { id, progress, receiving, written } = server;
  const { election, commit } = facts.quorums ?? {};
  const words = wordsOf(t);
  const shows = (detail: Detail) => reveals(facts.highlight, detail);
  const notes = (fill: Colour, ...texts: unknown[]): Note[] =>
    texts.flatMap((text) => (text && typeof text === 'string' ? { text, fill } : []));
  const cut = (isBoth: boolean, say: (servers: string) => string) => {
    const ids = facts.cuts.flatMap((one) => (one.to === id && one.isBoth === isBoth ? one.from : []));
    return ids.length > 0 && say(listOf(ids, t));
  };
  const stateOf = (key: string, i: number, { length }: string[]): Note => {
    // Without this mark, the other keys would seem not to be applied.
    const more = i === length - 1 && server.state.size > length ? ' …' : '';
    const textOf = ({ state }: ServerFacts) => (statePrefix ?? `${key} = `) + (state.get(key) || '""');
    const text = abridged(
      textOf(server),
      (one) => measure(one + more, SMALL) <= MAX_STATE_PX,
      facts.servers.map(textOf),
    );
    return {
      text: text.endsWith('…') ? text : text + more,
      fill: shows('state') ? 'accent' : 'ink',
      isState: true,
      isOptional: !shows('state'),
    };
  };
  const showsVotes = shows('votes') || !subjects.hasLog;
  const votes = voteTexts(server, facts, showsVotes, t);
  const has = (wanted: ServerFacts['look']) => facts.servers.some(({ look }) => look === wanted);
  // A candidate that is cut off from a leader may campaign for the rest of the story.
  const hasElection = showsVotes || (has('candidate') && !has('leader'));
  const voteColour = leadsOrCampaigns(server) ? server.description.colour : shows('votes') ? 'accent' : 'muted';
  const hasState = shows('state') || !(hasElection || votes.length > 0 || IN_ROWS.some(shows));
  return [
    ...notes(
      'accent',
      shows('timeouts') && server.timerKind === TIMER.election && words.timeout(Math.round(server.timerTotalMs)),
      ...(shows('progress') && progress
        ? [`matchIndex ${progress.matchIndex}`, `nextIndex ${progress.nextIndex}`]
        : []),
      shows('durable') && words.onDisk(server.durableIndex),
      election?.servers.includes(id) && t.cluster.quorumKey.elected(election.leader),
      commit?.servers.includes(id) && t.cluster.quorumKey.commits(commit.index),
    ),
    ...notes(voteColour, ...votes),
    ...notes('danger', cut(true, words.cutFrom), cut(false, words.cannotHear)),
    ...notes(
      'muted',
      ...server.description.notes,
      receiving && t.cluster.receivingSnapshot(Math.round(100 * receiving)),
      written !== undefined && t.cluster.writingSnapshot(Math.round(100 * written)),
    ),
    ...(hasState
      ? stateKeys.filter((key) => server.state.has(key) && !t.isLabel(key, server.state.get(key) ?? null)).map(stateOf)
      : []),
  ];
}

function voteTexts(server: ServerFacts, facts: Facts, showsAll: boolean, t: CoreStrings): string[] {
  const { votes, votedFor, term, configuration } = server;
  const words = wordsOf(t);
  if (isCampaigning(server) || (showsAll && votes.length > 0))
    return countVoters(configuration, (id) => votes.includes(id)).map(({ of, have, voters }) =>
      (of !== 'all' ? t.cluster.half[of] : t.votes)(have, voters.length),
    );
  // A vote of an earlier term would be taken for one in the latest election.
  const isOpen = term === most(facts.servers.map((one) => (showsAll || one.look === 'candidate' ? one.term : 0)));
  if (votedFor) return isOpen || reveals(facts.highlight, 'votes') ? [words.votedFor(t.serverName(votedFor))] : [];
  return reveals(facts.highlight, 'votes') ? [t.cluster.noVote] : [];
}

/** The sentences below the rows. */
export function factsBelow(facts: Facts, subjects: Subjects): Note[] {
  const { t, hasVoters } = subjects;
  const { highlight, servers } = facts;
  const notes = (fill: Colour, texts: string[]) => texts.map((text) => ({ text, fill }));
  const compacted = servers.filter(({ lastIncludedIndex }) => lastIncludedIndex > 0 && reveals(highlight, 'snapshot'));
  const snapshots = groupsOf(compacted, (one) => `${one.lastIncludedIndex} ${one.snapshotState}`).map((group) => {
    const [{ lastIncludedIndex, lastIncludedTerm, snapshotState }] = group;
    return wordsOf(t).snapshotOf(namesOf(group, t), lastIncludedIndex, lastIncludedTerm, snapshotState);
  });
  return [
    ...notes(reveals(highlight, 'configuration') ? 'accent' : 'ink', hasVoters ? quorumTexts(facts, t) : []),
    ...notes('accent', [
      ...(reveals(highlight, 'state') ? stateTexts(facts, keysInRows(facts, subjects), t) : []),
      ...snapshots,
    ]),
    ...notes('muted', faultTexts(facts, t)),
  ];
}

const namesOf = (servers: ServerFacts[], t: CoreStrings): string =>
  servers.map(({ id }) => t.serverName(id)).join(wordsOf(t).comma);

/** The quorum of the newest log, and that of each leader or candidate which counts other voters. */
function quorumTexts({ servers, configuration, needsMajority }: Facts, t: CoreStrings): string[] {
  const textOf = (own: Facts['configuration'], owners: string | null = null) => {
    const sets = countVoters(own, () => true, needsMajority);
    return wordsOf(t).needs(
      owners,
      sets.map(({ need, voters }) => [need, listOf(voters, t)]),
    );
  };
  const groups = groupsOf(servers.filter(leadsOrCampaigns), (one) => textOf(one.configuration));
  if (groups.every(([one]) => textOf(one.configuration) === textOf(configuration))) return [textOf(configuration)];
  return groups.map((group) => textOf(group[0].configuration, namesOf(group, t)));
}

function stateTexts({ servers, keys: used, highlight }: Facts, stateKeys: string[], t: CoreStrings): string[] {
  const words = wordsOf(t);
  const held = unique(servers.flatMap(({ state }) => [...state.keys()])).sort();
  if (stateKeys.length > 0 && held.every((key) => stateKeys.includes(key))) return [];
  const keys = unique([...used.filter((key) => held.includes(key)), ...held]).slice(0, MAX_KEYS);
  const pairsOf = ({ state }: ServerFacts) =>
    keys.toReversed().flatMap((key) => {
      const value = state.get(key);
      return value === undefined ? [] : t.isLabel(key, value) ? key : `${key} = ${value || '""'}`;
    });
  const all = unique(servers.flatMap(pairsOf));
  const isMeant = (group: ServerFacts[]) => Number(group.some(({ id }) => hasServer(highlight, id)));
  const running = servers.filter(({ look }) => look !== 'crashed');
  return groupsOf(running, ({ state }) => JSON.stringify([...state].sort()))
    .sort((a, b) => isMeant(b) - isMeant(a))
    .map((group) => {
      const pairs = pairsOf(group[0]).map((pair) => abridged(pair, ({ length }) => length <= 44, all));
      const values = [...pairs, ...(pairs.length < group[0].state.size ? ['…'] : [])].join(words.comma);
      return words.appliedBy(group.length < servers.length ? namesOf(group, t) : null, values || words.nothing);
    });
}

function faultTexts({ faults, servers: { length } }: Facts, t: CoreStrings): string[] {
  return groupsOf(faults, ({ text }) => text).map((group) => {
    if (group.length === length * (length - 1)) return t.cluster.allLinks(group[0].text);
    const links = group.flatMap(({ from, to }) => {
      const isBoth = group.some((other) => other.from === to && other.to === from);
      return isBoth && from > to ? [] : `${t.serverName(from)}${isBoth ? '–' : '→'}${t.serverName(to)}`;
    });
    return `${links.join(wordsOf(t).comma)}: ${group[0].text}`;
  });
}

/** Between two notes on a line. */
export const NOTE_GAP = 10;

export const widthOfNotes = (notes: Note[], measure: Measure): number =>
  notes.reduce((px, { text }) => px + NOTE_GAP + measure(text, SMALL), notes.length > 0 ? -NOTE_GAP : 0);

/** A note as lines of at most `px`. */
export function wrapNote(note: Note, px: number, size: number, measure: Measure): Note[] {
  return wrapped(note.text, size, px, false, measure).map((text) => ({ ...note, text }));
}

/** Fills lines of `px` with notes. If they need more than `limit` lines, "…" stands for the last notes. */
export function flowNotes(notes: Note[], px: number, measure: Measure, limit = Infinity): Note[][] {
  for (let count = notes.length; count >= 0; count--) {
    const kept: Note[] = count < notes.length ? [...notes.slice(0, count), { text: '…', fill: 'muted' }] : notes;
    const lines: Note[][] = [];
    for (const piece of kept.flatMap((note) => wrapNote(note, px, SMALL, measure))) {
      const line = lines.at(-1);
      if (line && widthOfNotes([...line, piece], measure) <= px) line.push(piece);
      else lines.push([piece]);
    }
    if (lines.length <= limit) return lines;
  }
  return [];
}
