// Selects the messages, losses, votes and links that are shown at the run's current time.

import { emptyChunksIn } from '../../../analysis/cluster/empty-chunks.js';
import { type FrameMessage, KIND_NAMES } from '../../../analysis/index.js';
import { type Annotation, hasMessage, reveals, targetsOf } from '../../../scenario/presentation/highlight.js';
import type { Colour } from '../../../ui/graphics/palette.js';
import { type MessageFilter, messagesAtRest, routineTest } from '../../shared/cluster/at-rest.js';
import { isLossRecent } from '../../shared/cluster/losses.js';
import { unique } from '../lists.js';
import { wordsOf } from '../strings.js';
import type { Content } from './content.js';
import { countsPreVotes, type Facts, isCampaigning, type Link, leadsOrCampaigns, type RowsScene } from './facts.js';
import { showsAllVotes } from './notes.js';

export interface Traffic {
  /** The highlighted ones come last, so that they are painted on top. */
  flights: Flight[];
  losses: Transfer[];
  /** The votes that have been counted, each from its voter to its candidate. */
  votes: Vote[];
  /** The leaders and candidates that have a rail. */
  hubs: number[];
  /** Each cut link once. */
  cuts: Facts['cuts'];
  highlightedLinks: Link[];
  /** The figure is paused at a caption. */
  isAtRest: boolean;
}

/** The two ends of a message. */
export interface Transfer extends Link {
  /** The end that is the leader or candidate. The other end is its peer. */
  hub: number;
}

export interface Vote extends Transfer {
  isPreVote: boolean;
}

/** A message in flight. */
export interface Flight extends Transfer {
  id: number;
  /** The notes that are pinned to it. */
  notes?: Annotation[];
  look: PacketLook;
  /** From 0 to 1, or `null` if it stands still: at a caption, on a held link, or with reduced motion. */
  progress: number | null;
  /** Its link is cut. It is lost only if the link is still cut when it would arrive. */
  isOnCutLink: boolean;
  isToCrashed: boolean;
  cargo: Cargo | null;
}

/** The indexes that a message carries. Each chunk of a snapshot has those of the whole snapshot. */
export interface Cargo {
  kind: 'entries' | 'snapshot';
  first: number;
  last: number;
}

export interface PacketLook {
  /** What the legend calls it. */
  name: string;
  colour: Colour;
  /** A routine message has none, and is faint. */
  sign: Sign | null;
  isHighlighted: boolean;
  /** The message is on a cut link, and must not look like one that will arrive. */
  isHollow?: boolean;
}

export type Sign = 'yes' | 'no' | 'entries' | 'heartbeat' | 'snapshot' | 'timeoutNow' | 'question';

const MAX_LOSSES = 16;

export function readTraffic(scene: RowsScene, facts: Facts, content: Content): Traffic {
  const { run, story, highlight, isPlaying } = scene;
  const filterAtRest = isPlaying ? null : messagesAtRest(run, story, highlight);
  const isAtRest = filterAtRest !== null;
  const hasRows = ({ from, to }: Link) => content.ids.includes(from) && content.ids.includes(to);
  const flights = readFlights(scene, facts, hasRows, filterAtRest);
  const losses = readLosses(scene, facts, isAtRest).filter(hasRows);
  const busyHubs = [...flights, ...losses].map(({ hub }) => hub);
  // During playback each leader and candidate keeps its rail, also while it sends nothing.
  const standingHubs = isAtRest && busyHubs.length > 0 ? [] : facts.servers.filter(leadsOrCampaigns);
  return {
    flights,
    losses,
    votes: isAtRest && busyHubs.length === 0 ? countedVotes(facts, content).filter(hasRows) : [],
    hubs: unique([...standingHubs.map(({ id }) => id), ...busyHubs]),
    cuts: facts.cuts.filter(({ from, to, isBoth }) => !isBoth || from < to),
    highlightedLinks: targetsOf(highlight, 'link')
      .map(({ a, b }) => ({ from: a, to: b }))
      .filter(hasRows),
    isAtRest,
  };
}

function readFlights(
  scene: RowsScene,
  facts: Facts,
  hasRows: (link: Link) => boolean,
  filterAtRest: MessageFilter | null,
): Flight[] {
  const frame = scene.run.frame();
  const isStill = (filterAtRest !== null && !scene.isResting) || scene.isStill;
  const isCrashed = (id: number) => facts.servers.some((one) => one.id === id && one.look === 'crashed');
  const messages = frame.messages
    .slice(0, frame.header.messages)
    .filter((message) => hasRows(message) && (filterAtRest?.(message) ?? true));
  const isRoutine = routineTest(scene.run);
  const isAboutRoutine = filterAtRest !== null && messages.every(isRoutine);
  const emptyChunks = emptyChunksIn(scene.run);
  return messages
    .map((message): Flight => {
      const { id, from, to, sentMs, arrivesMs } = message;
      const isHeld = arrivesMs < 0;
      const progress = Math.min(1, (frame.header.timeMs - sentMs) / (arrivesMs - sentMs || 1));
      const notes = targetsOf(scene.highlight, 'note').filter(({ on }) =>
        hasMessage([on], KIND_NAMES[message.kind], from, to),
      );
      const isEmptyChunk = emptyChunks.has(id);
      const lookOfKind = lookOf(scene, message, isRoutine(message) && !isAboutRoutine && !isHeld && notes.length === 0);
      const look: PacketLook = isEmptyChunk
        ? { ...lookOfKind, name: scene.t.figure.emptyChunk, sign: lookOfKind.sign && 'question' }
        : lookOfKind;
      const isOnCutLink = isCut(facts, message);
      return {
        ...transferOf(KIND_NAMES[message.kind] ?? '', from, to),
        id,
        notes,
        look: isOnCutLink ? { ...look, name: wordsOf(scene.t).onCutLink, colour: 'danger', isHollow: true } : look,
        progress: isStill || isHeld ? null : progress,
        isOnCutLink,
        isToCrashed: isCrashed(to),
        cargo: isEmptyChunk ? null : cargoOf(message),
      };
    })
    .filter(({ look, isOnCutLink }) => look.sign || !isOnCutLink)
    .filter(
      ({ look, notes, isToCrashed }) => look.isHighlighted || notes?.length || !isStill || (look.sign && !isToCrashed),
    )
    .sort((a, b) => Number(a.look.isHighlighted) - Number(b.look.isHighlighted) || a.id - b.id);
}

/** The indexes that a message carries. In an InstallSnapshot, `prevIndex` is the snapshot's last index. */
function cargoOf({ kind, prevIndex, entries }: FrameMessage): Cargo | null {
  if (KIND_NAMES[kind] === 'InstallSnapshot') return { kind: 'snapshot', first: 1, last: prevIndex };
  const hasEntries = KIND_NAMES[kind] === 'AppendEntries' && entries > 0;
  return hasEntries ? { kind: 'entries', first: prevIndex + 1, last: prevIndex + entries } : null;
}

const isCut = ({ cuts }: Facts, { from, to }: Link): boolean => cuts.some((cut) => cut.from === from && cut.to === to);

/**
 * Finds the hub of a message. The hub sends each request and gets each reply. Only ReadIndex goes the other way, from a follower to its
 * leader.
 */
export function transferOf(kind: string, from: number, to: number): Transfer {
  const isFromHub = kind.endsWith('Reply') === kind.startsWith('ReadIndex');
  return { from, to, hub: isFromHub ? from : to };
}

/** `isQuiet`: the message is routine, and no caption is about it. */
function lookOf({ highlight, t }: RowsScene, message: FrameMessage, isQuiet: boolean): PacketLook {
  const { from, to, success, entries } = message;
  const kind = KIND_NAMES[message.kind] ?? '';
  const words = wordsOf(t);
  const isHighlighted =
    hasMessage(highlight, kind, from, to) || (kind === 'InstallSnapshot' && reveals(highlight, 'snapshot'));
  const isVote = kind.includes('Vote');
  const role = !isVote ? 'leader' : kind.startsWith('Pre') ? 'precandidate' : 'candidate';
  const look = (name: string, sign: Sign | null, colour: Colour = role) => ({ name, sign, colour, isHighlighted });
  if (isQuiet && !isHighlighted) return look(words.heartbeat, null);
  if (success === 0) return look(isVote ? words.refusal : words.rejection, 'no', 'danger');
  if (kind.endsWith('Reply'))
    return look({ leader: words.reply, candidate: words.vote, precandidate: words.preVote }[role], 'yes');
  if (kind === 'AppendEntries') return entries > 0 ? look(kind, 'entries') : look(words.heartbeat, 'heartbeat');
  return look(kind, kind === 'InstallSnapshot' ? 'snapshot' : kind === 'TimeoutNow' ? 'timeoutNow' : 'question');
}

/** The messages that have just been lost. A wall or a crash already explains its losses, and a cut link those of heartbeats. */
function readLosses({ run, story, highlight }: RowsScene, facts: Facts, isAtRest: boolean): Transfer[] {
  const frame = run.frame();
  const sinceMs = story?.given?.timeMs ?? -1;
  return (frame.header.losses > 0 ? run.lastEvents({ kinds: ['lost'], limit: MAX_LOSSES }) : []).flatMap((event) => {
    if (event.kind !== 'lost' || event.timeMs <= sinceMs || !isLossRecent(event, frame)) return [];
    const { kind, from, to, reason } = event.data;
    const isHeartbeatOrReply = kind.startsWith('AppendEntries') && !event.data.entries;
    const isExplained = reason === 'crashed' || (reason === 'cut' && (isHeartbeatOrReply || !isCut(facts, event.data)));
    const isShown = reason === 'dropped' || (!isAtRest && !isExplained);
    return isShown || hasMessage(highlight, kind, from, to) ? transferOf(kind, from, to) : [];
  });
}

const countedVotes = (facts: Facts, content: Content): Vote[] =>
  facts.servers
    .filter((server) => isCampaigning(server) || showsAllVotes(facts, content))
    .flatMap((server) =>
      server.votes
        .filter((from) => from !== server.id)
        .map((from) => ({ from, to: server.id, hub: server.id, isPreVote: countsPreVotes(server) })),
    );
