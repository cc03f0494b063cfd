// Draws the gutter: one rail for the messages of each leader or candidate, and an inner one for single links.

import { hasMessage, reveals, targetsOf } from '../../model/figure/highlight.js';
import { type FrameMessage, KIND_NAMES } from '../../model/index.js';
import { LOSS_SHOWN_MS } from '../../model/stage-facts.js';
import { isRoutine, messagesAtRest } from '../../ui/cluster/at-rest.js';
import { n } from '../../ui/graphics/marks.js';
import type { Colour } from '../../ui/graphics/palette.js';
import { isCampaigning, type Link, leadsOrCampaigns } from './facts.js';
import { groupsOf, unique } from './lists.js';
import type { Pen } from './pen.js';
import type { Step } from './step.js';
import { wordsOf } from './words.js';

/** How a kind of message looks, and what the legend calls it. */
export interface PacketLook {
  name: string;
  colour: Colour;
  /** A path from its middle. A heartbeat has none, and is faint. */
  sign: string;
  isHighlighted: boolean;
}

export interface Traffic {
  packets: (PacketLook & { id: number; x: number; y: number })[];
  hasLoss: boolean;
  hasVotes: boolean;
  /** The figure is paused at a caption. */
  isAtRest: boolean;
}

interface Rail {
  d: string;
  length: number;
  /** It ends at a wall. */
  isWalled: boolean;
  at(distance: number): [x: number, y: number];
}

const SIGNS = {
  yes: 'm-2.6 0l1.9 2l3.3 -4',
  no: 'm-2 -2l4 4m0 -4l-4 4',
  entries: 'm-2.5 0h5m-2.5 -2.5v5',
  snapshot: 'm-2.5 -1.5h5m-5 3h5',
  order: 'm0 -3v3.2m0 2.6v.1',
  question: 'm-1.7 -1.7a1.8 1.6 0 1 1 1.7 1.9m0 2.6v.1',
};
/** How far from its peer a packet rests, and from the packet before it. */
const REST = 13;

const nameOf = ({ kind }: { kind: number }): string => KIND_NAMES[kind] ?? '';
/** The leader or candidate among the two ends of a message. */
const hubOf = (message: Link & { kind: number }): number =>
  nameOf(message).endsWith('Reply') === nameOf(message).startsWith('ReadIndex') ? message.from : message.to;

export function drawRails(pen: Pen, step: Step): Traffic {
  const { scene, plan, facts } = step;
  const { run, story, highlight, isPlaying, isStill } = scene;
  const frame = run.frame();
  const { timeMs } = frame.header;
  const atRest = isPlaying ? null : messagesAtRest(run, story, highlight);
  const rests = atRest !== null || isStill;
  const hasRows = ({ from, to }: Link) => plan.ids.includes(from) && plan.ids.includes(to);
  const isDown = (id: number) => facts.servers.some((one) => one.id === id && one.look === 'crashed');
  const sideOf = (id: number) => facts.sides.find((side) => side.includes(id));
  const progressOf = ({ sentMs, arrivesMs }: FrameMessage) =>
    Math.min(1, (timeMs - sentMs) / (arrivesMs - sentMs || 1));
  const messages = frame.messages
    .slice(0, frame.header.messages)
    .filter((one) => hasRows(one) && (atRest?.(one) ?? true));
  const isAboutRoutine = atRest !== null && messages.every((one) => isRoutine(frame, one));
  const sent = messages
    .map((message) => ({ ...message, ...lookOf(step, message, isAboutRoutine || message.arrivesMs < 0) }))
    .filter(({ isHighlighted, sign, to }) => isHighlighted || !rests || (sign && !isDown(to)))
    .sort((a, b) => Number(a.isHighlighted) - Number(b.isHighlighted) || a.id - b.id);
  const isOnCutLink = ({ from, to }: Link) => frame.cut(from, to) && sideOf(from) === sideOf(to);
  const flights = sent.filter((one) => !isOnCutLink(one));
  const losses = [
    ...lossesOf(step, atRest !== null).filter(hasRows),
    ...sent.filter((one) => one.sign && isOnCutLink(one)),
  ];
  const hasInner = drawLinks(pen, step, hasRows);
  const margin = hasInner ? 8 : 0;

  // During playback each leader and candidate keeps its rail, also while it sends nothing.
  const busy = [...flights, ...losses].map(hubOf);
  const hubs = unique([
    ...facts.servers.flatMap((one) => (leadsOrCampaigns(one) && !(atRest && busy.length > 0) ? one.id : [])),
    ...busy,
  ]);
  const railFor = (link: Link, hub: number) => {
    const rivals = hubs.filter((id) => sideOf(id) === sideOf(hub));
    const outer = Math.min(plan.gutter - 9, 46);
    const span = outer - Math.max(hasInner ? 19 : 10, outer / 2);
    return railOf(step, link, outer - (span * rivals.indexOf(hub)) / Math.max(1, rivals.length - 1));
  };
  const drawAll = (rails: Rail[], colour: Colour, opacity: number) => {
    const distinct = groupsOf(rails, ({ d }) => d).map(([rail]) => rail);
    pen.path(distinct.map(({ d }) => d).join(''), { stroke: colour, strokeWidth: 1.5, strokeOpacity: opacity });
    for (const [{ at, length, isWalled }] of groupsOf(distinct, (rail) => String(rail.at(rail.length)))) {
      const [x, y] = at(length);
      if (isWalled) pen.cross(x, y, Math.max(0.4, opacity));
      else if (opacity > 0.3) pen.arrowhead(x + 2, y, { fill: colour, fillOpacity: opacity });
    }
  };

  // The votes that were counted are shown when nothing else is on the rails.
  const showsWinner = reveals(highlight, 'votes') || !plan.hasLog;
  const votes = facts.servers
    .filter((server) => atRest && flights.length + losses.length === 0 && (isCampaigning(server) || showsWinner))
    .flatMap(({ id, votes }) => votes.filter((from) => from !== id).map((from) => railFor({ from, to: id }, id)))
    .filter(({ isWalled }) => !isWalled);
  drawAll(votes, 'candidate', 0.5);
  const routed = flights.map((flight) => ({ ...flight, rail: railFor(flight, hubOf(flight)) }));
  const redFirst = routed.toSorted((a, b) => Number(b.colour === 'danger') - Number(a.colour === 'danger'));
  for (const group of groupsOf(redFirst, ({ colour, sign }) => `${colour} ${!sign}`)) {
    const rails = group.map(({ rail }) => rail);
    drawAll(rails, group[0].colour, group[0].sign ? 0.9 : 0.16);
  }
  for (const loss of losses) {
    const { d, at, length, isWalled } = railFor(loss, hubOf(loss));
    pen.path(d, { stroke: 'line-strong', strokeOpacity: 0.5 });
    pen.cross(...at(isWalled ? length : hubOf(loss) === loss.to ? REST + margin : length - REST - margin));
  }

  const packets = groupsOf(routed, (one) => `${hubOf(one)} ${one.from + one.to}`).flatMap((onBranch) => {
    // Of the resting packets on a branch, one stands for its kind.
    const isResting = ({ arrivesMs }: FrameMessage) => rests || arrivesMs < 0;
    const shown = groupsOf(onBranch.toReversed(), (one) => (isResting(one) ? one.name : one.id));
    return shown
      .sort(([a], [b]) => Number(isResting(b)) - Number(isResting(a)))
      .map(([flight], i) => {
        const { at, length } = flight.rail;
        const fromPeer = Math.min(length, margin + REST * (i + 1));
        const rest = hubOf(flight) === flight.to ? fromPeer : length - fromPeer;
        // A caption stops a message halfway, so that is when it passes its place of rest.
        const part = isResting(flight) ? 0 : 2 * progressOf(flight) - 1;
        const [x, y] = at(rest + part * ((part < 0 ? rest : length - rest) - 3));
        return { ...flight, x, y };
      });
  });
  for (const packet of packets) drawPacket(pen, packet, packet.x, packet.y);
  return { packets, hasLoss: losses.length > 0, hasVotes: votes.length > 0, isAtRest: atRest !== null };
}

export function drawPacket(pen: Pen, { colour, sign, isHighlighted }: PacketLook, x: number, y: number): void {
  if (isHighlighted) pen.dot(x, y, 8, { stroke: 'accent', strokeWidth: 1.5 });
  pen.dot(x, y, sign ? 6.5 : 2.5, sign ? { fill: colour, stroke: 'surface' } : { fill: colour, fillOpacity: 0.45 });
  if (sign) pen.path(`M${n(x)} ${n(y)}${sign}`, { stroke: 'on-role', strokeWidth: 1.3 });
}

/** `isMeant`: a caption is about the message, so even a heartbeat is drawn in full. */
function lookOf({ scene: { run, highlight, t } }: Step, message: FrameMessage, isMeant: boolean): PacketLook {
  const { from, to, success, entries } = message;
  const kind = nameOf(message);
  const words = wordsOf(t);
  const isHighlighted =
    hasMessage(highlight, kind, from, to) || (kind === 'InstallSnapshot' && reveals(highlight, 'snapshot'));
  const isVote = kind.includes('Vote');
  const usual = !isVote ? 'leader' : kind.startsWith('Pre') ? 'precandidate' : 'candidate';
  const look = (name: string, sign: string, colour: Colour = usual) => ({ name, sign, colour, isHighlighted });
  if (!isMeant && !isHighlighted && isRoutine(run.frame(), message)) return look(words.heartbeat, '');
  if (success === 0) return look(isVote ? words.refusal : words.rejection, SIGNS.no, 'danger');
  if (kind.endsWith('Reply'))
    return look({ leader: words.reply, candidate: words.vote, precandidate: words.preVote }[usual], SIGNS.yes);
  if (kind === 'AppendEntries') return entries > 0 ? look(kind, SIGNS.entries) : look(words.heartbeat, 'h.1');
  return look(kind, kind === 'InstallSnapshot' ? SIGNS.snapshot : kind === 'TimeoutNow' ? SIGNS.order : SIGNS.question);
}

/** The messages that have just been lost. A cut or a crash already explains its losses. */
function lossesOf({ scene: { run, story, highlight } }: Step, isAtRest: boolean): (Link & { kind: number })[] {
  const { timeMs, losses } = run.frame().header;
  const sinceMs = Math.max(timeMs - LOSS_SHOWN_MS, story?.given?.timeMs ?? -1);
  return (losses > 0 ? run.lastEvents({ kinds: ['lost'], limit: 16 }) : []).flatMap((event) => {
    if (event.kind !== 'lost' || event.timeMs <= sinceMs) return [];
    const { kind, from, to, reason } = event.data;
    const isNews = reason === 'dropped' || (!isAtRest && reason !== 'cut' && reason !== 'crashed');
    return isNews || hasMessage(highlight, kind, from, to) ? { kind: KIND_NAMES.indexOf(kind), from, to } : [];
  });
}

/** Draws the cut and the highlighted links. Returns whether there are any. */
function drawLinks(pen: Pen, step: Step, hasRows: (link: Link) => boolean): boolean {
  const { cuts, highlight } = step.facts;
  const meant = targetsOf(highlight, 'link').map(({ a, b }) => ({ from: a, to: b }));
  for (const link of meant.filter(hasRows))
    pen.path(railOf(step, link, 9, 9).d, { stroke: 'accent', strokeWidth: 4, strokeOpacity: 0.35 });
  for (const cut of cuts.filter(({ from, to, isBoth }) => !isBoth || from < to)) {
    const { d, at, length } = railOf(step, cut, 9, 9);
    pen.path(d, { stroke: 'danger', strokeWidth: 1.3, dash: [3, 4] });
    if (!cut.isBoth) pen.arrowhead(at(length)[0] + 4, at(length)[1], { fill: 'danger' });
  }
  return cuts.length + meant.length > 0;
}

/** Leads out of one row by `depth`, along the gutter, and into the other row. `inset` moves its ends towards each other. */
function railOf({ plan, facts, yOf, pitch, wallPx }: Step, { from, to }: Link, depth: number, inset = 0): Rail {
  const down = Math.sign(yOf(to) - yOf(from));
  const side = facts.sides.find((one) => one.includes(from)) ?? [to];
  const isWalled = !side.includes(to) && facts.sides.flat().includes(to);
  const [x, start] = [plan.shapeX - 20, yOf(from) + down * inset];
  const wall = down * (Math.max(...side.map((id) => down * yOf(id))) + (pitch + wallPx) / 2);
  const end = isWalled ? wall : yOf(to) - down * inset;
  const r = Math.min(14, depth / 2 + 2);
  const [flat, bend, straight] = [depth - r, (Math.PI * r) / 2, Math.abs(end - start) - (isWalled ? r : 2 * r)];
  const length = straight + (flat + bend) * (isWalled ? 1 : 2);
  const turn = (dx: number) => `a${n(r)} ${n(r)} 0 0 ${Number(down < 0)} ${n(dx)} ${n(r * down)}`;
  const fromRow = (distance: number, y: number, way: number): [number, number] => {
    const angle = Math.min(bend, Math.max(0, distance - flat)) / r;
    const along = r - r * Math.cos(angle) + Math.max(0, distance - flat - bend);
    return [x - Math.min(flat, distance) - r * Math.sin(angle), y + way * along];
  };
  return {
    d: `M${x} ${start}h${n(-flat)}${turn(-r)}v${n(straight * down)}${isWalled ? '' : `${turn(r)}h${n(flat)}`}`,
    length,
    isWalled,
    at: (distance) =>
      isWalled || distance < length / 2 ? fromRow(distance, start, down) : fromRow(length - distance, end, -down),
  };
}
