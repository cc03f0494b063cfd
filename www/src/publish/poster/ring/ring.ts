// The servers of a poster, with their links and the messages in flight.

import { serverNames } from '../../../i18n/named.js';
import { type ClusterMembership, type MemberStatus, readMembership } from '../../../model/cluster/membership.js';
import { isOldLeader } from '../../../model/cluster/newest.js';
import { hasServer } from '../../../model/figure/highlight.js';
import { appearance, type FrameServer } from '../../../model/index.js';
import { findPartitionGroups } from '../../../panels/stage/facts.js';
import {
  type Geometry,
  layOutInPost,
  minimumSize,
  type Point,
  serverPosition,
} from '../../../panels/stage/geometry/geometry.js';
import { layOutPartition } from '../../../panels/stage/geometry/walls.js';
import { finalServers, isQuiet } from '../../../panels/stage/in-post.js';
import { timerKey, timerKeyRows } from '../../../panels/stage/input/keys.js';
import { layOutCaption } from '../../../panels/stage/labels/caption.js';
import { fitInscriptions, hasLongName, type Inscriptions } from '../../../panels/stage/labels/names.js';
import { type Box, IMPORTANCE, placeLabels } from '../../../panels/stage/labels/placement.js';
import { MIN_FONT, outsideRing, termSpots } from '../../../panels/stage/labels/spots.js';
import { circle, shapeOf, signOf, type TimerKind, timerOf } from '../../../panels/stage/marks/server-shapes.js';
import { describeServer } from '../../../ui/describe-server.js';
import { box, type Mark, n, path } from '../../../ui/graphics/marks.js';
import { measure } from '../../../ui/graphics/text.js';
import { describeRing, sentences } from '../alternative.js';
import { type Block, column, flow, moved, paragraph } from '../blocks.js';
import { clientLabels } from '../clients.js';
import { LIGHT, tintOf } from '../colours.js';
import { tapTarget } from '../taps.js';
import { label, QUIET, type Scene } from '../view.js';
import { links } from './links.js';
import { messages } from './messages.js';
import { at, line, type Part, type RingLabel, textIn } from './ring-part.js';
import { MAX_RING } from './ring-room.js';
import { statesOf } from './ring-states.js';
import { detailsOf, type ServerDetail } from './server-details.js';
import { drawVoters } from './voters.js';

/** Room above and below the ring for further lines of labels. What stays free is cut off. */
const MARGIN = 56;
const GAP = 2;

export function drawRing(scene: Scene, width: number): Block {
  const { run, t, room, stageHeight } = scene;
  const frame = run.frame();
  const membership = readMembership(run);
  const groups = findPartitionGroups(frame, membership);
  const table = drawVoters(scene, membership, width);
  const plan = { width, groups, hasFooter: false };
  if (stageHeight)
    return drawOn(scene, layOutInPost({ ...plan, height: stageHeight }), { width, membership, table }).block;

  const hasLongNames = hasLongName(serverNames(frame.header.servers, t));
  const least = minimumSize(new Set([...groups.flat(), ...(room?.servers ?? [])]).size, width).height;
  const parts = { width, membership, table };
  // A poster has the stage of its figure. Labels reach beyond the stage only if they need to, because a poster is then
  // scaled down, and a picture grows.
  const stageOf = (below: number) => {
    const height = Math.min(MAX_RING, least + below);
    const ring = layOutInPost({ ...plan, height, hasLongNames, below, reserved: finalServers(run) });
    return { ...ring, height: ring.height - (table.height && table.height + GAP) };
  };
  const stage = room ? stageOf(room.table) : layOutInPost({ ...plan, height: least, hasLongNames });
  const inside = drawOn(scene, stage, parts, !room);
  const beyond = inside.misfits > 0 && drawOn(scene, withMargin(stage), parts, true);
  return (beyond && beyond.misfits < inside.misfits ? beyond : inside).block;
}

function shifted(ring: Geometry, down: number): Geometry {
  const places = new Map([...ring.places].map(([id, one]) => [id, { ...one, y: one.y + down }]));
  return { ...ring, places, ...layOutPartition(places, ring.groups) };
}

const withMargin = (ring: Geometry): Geometry => ({ ...shifted(ring, MARGIN), height: ring.height + 2 * MARGIN });

/** It runs clockwise from the top, for the fraction of the timeout that is left. */
function timerArc(center: Point, radius: number, left: number, kind: TimerKind, stroke: string): Mark {
  const angle = 2 * Math.PI * Math.min(left, 0.999);
  const end = `${n(radius * Math.sin(angle))} ${n(radius * (1 - Math.cos(angle)))}`;
  const [strokeWidth, strokeOpacity] = kind === 'election' ? [3, 0.5] : [1.5, 0.35];
  const look = { matrix: at(center), stroke, strokeWidth, strokeOpacity };
  return path(`M0 ${-radius}a${radius} ${radius} 0 ${Number(left > 0.5)} 1 ${end}`, look);
}

/** Names the timers in a free corner. Panels have no key, because their layouts are compared by their texts. */
function drawTimerKey({ run, t, isPanel }: Scene, geometry: Geometry, taken: Box[]): Mark[] {
  const draw = (spot: Box) =>
    timerKeyRows(spot, t).flatMap(({ x, y, kind, text }) => [
      timerArc({ x, y }, 5, 0.75, kind, kind === 'election' ? LIGHT.follower : LIGHT.leader),
      label(text, x + 11, y, { ...QUIET, anchor: 'start' }),
    ]);
  const labels = isPanel ? [] : timerKey(run.frame(), { geometry, t, measure }).map((key) => ({ ...key, draw }));
  return placed(labels, geometry, taken).marks;
}

/** Also counts the labels that found no good spot: those that became notes below the ring, and clients that cover its links. */
function drawOn(
  scene: Scene,
  geometry: Geometry,
  { width, membership, table }: { width: number; membership: ClusterMembership; table: Block },
  isCropped = false,
): { block: Block; misfits: number } {
  const { run, t } = scene;
  const frame = run.frame();
  const fullNames = serverNames(frame.header.servers, t);
  const names = fitInscriptions(fullNames, geometry, measure);
  const details = detailsOf(scene, membership);
  const network = links(scene, geometry, membership);
  const servers = frame.servers
    .filter(({ id }) => geometry.places.has(id))
    .map((server) =>
      serverPart(
        scene,
        geometry,
        server,
        membership.servers[server.id - 1] as MemberStatus,
        names,
        details[server.id - 1] ?? [],
      ),
    );
  const { standing, states, clients, coversLinks } = standingLabels(
    scene,
    geometry,
    [network, ...servers].flatMap((part) => part.labels),
  );
  const traffic = messages(scene, geometry, standing.boxes);
  const moving = placed(traffic.labels, geometry, [...standing.boxes, ...traffic.bodies]);
  const boxes = [...standing.boxes, ...moving.boxes];
  const outlines = boxes.map((one) =>
    box(one.x - one.width / 2, one.y - one.height / 2, Math.round(one.width), one.height),
  );
  const marks = [
    ...network.marks,
    ...standing.lines,
    ...traffic.marks,
    // No line runs through a label.
    path(outlines.join(''), { fill: LIGHT.surface }),
    ...[...servers, standing, moving].flatMap((part) => part.marks),
  ];

  // Room for a role and one detail is always kept, so that the servers stay in place from one picture to the next.
  const reach = geometry.radius + 9 + geometry.lines * (geometry.font + 2);
  const edges = !isCropped
    ? [0, scene.stageHeight ?? geometry.height]
    : [
        ...[...geometry.places.values()].flatMap(({ y }) => [y - reach, y + reach]),
        ...boxes.flatMap(({ y, height }) => [y - height / 2, y + height / 2]),
      ];
  const top = Math.floor(Math.min(...edges));
  const size = { width: Math.ceil(geometry.width), height: Math.ceil(Math.max(...edges)) - top };
  const key = drawTimerKey(
    scene,
    { ...shifted(geometry, -top), ...size },
    [...boxes, ...traffic.bodies].map((one) => ({ ...one, y: one.y - top })),
  );
  const notes = [...standing.notes, ...moving.notes].map(({ text, fill }) =>
    paragraph(text, width, { size: 11, fill }),
  );
  const described = details.map((own, i) => [...own, ...(states.get(i + 1) ?? []).map((text) => ({ text }))]);
  const said = [...clients, ...traffic.labels].flatMap(({ note }) => (note ? sentences([note], t) : []));
  const whole = column(
    [{ ...size, marks: [...moved(marks, 0, -top), ...key], alternative: '' }, flow(notes, 14, width), table],
    GAP,
  );
  const alternative = [describeRing(scene, membership, described), ...said, table.alternative].join(' ').trim();
  return { block: { ...whole, alternative }, misfits: notes.length + Number(coversLinks) };
}

/** Places the labels of the servers, then their state machines, and then the clients. */
function standingLabels(scene: Scene, geometry: Geometry, labels: RingLabel[]) {
  const own = placed(labels, geometry, []);
  const captionOf = (id: number) =>
    labels.flatMap(({ key }) => (key === `role ${id}` || key.startsWith(`detail ${id} `) ? own.spotOf(key) : []));
  const states = statesOf(scene, geometry, captionOf);
  const tried = placed(states.labels, geometry, own.boxes);
  const fits = states.labels.every(({ key }) => tried.spotOf(key).length > 0);
  const values = fits ? tried : { boxes: [], marks: [], notes: states.notes };
  const clients = clientLabels(scene, geometry, [...own.boxes, ...values.boxes]);
  const asking = placed(clients, geometry, [...own.boxes, ...values.boxes]);
  const lines = clients.flatMap(({ key, asked }) => {
    const [[from], to] = [asking.spotOf(key), geometry.places.get(asked ?? 0)];
    return from && to ? path(line(from, to), { stroke: LIGHT.muted, dash: [2, 3] }) : [];
  });
  const parts = [own, values, asking];
  const standing = {
    boxes: parts.flatMap(({ boxes }) => boxes),
    marks: parts.flatMap(({ marks }) => marks),
    notes: parts.flatMap(({ notes }) => notes),
    lines,
  };
  // The links of a crowd are not drawn.
  const names = clients.flatMap(({ key }) => asking.spotOf(key).slice(0, 1));
  const coversLinks = geometry.lines > 0 && !names.every(outsideRing(geometry));
  return { standing, states: states.texts, clients, coversLinks };
}

/** Draws the labels that find room. `notes` stand in for the others. */
function placed(labels: RingLabel[], geometry: Geometry, taken: Box[]) {
  const placement = placeLabels(
    labels.toSorted((a, b) => b.importance - a.importance),
    geometry,
    taken,
  );
  const spotOf = (key: string): readonly Box[] => placement.get(key)?.spot ?? [];
  return {
    spotOf,
    boxes: labels.flatMap(({ key }) => spotOf(key)),
    marks: labels.flatMap(({ key, draw }) => spotOf(key).flatMap(draw)),
    notes: labels.flatMap(({ key, note }) => (note && !placement.get(key) ? { text: note, fill: LIGHT.accent } : [])),
  };
}

function serverPart(
  { run, t, highlight, takesTaps, stageHeight }: Scene,
  geometry: Geometry,
  server: FrameServer,
  status: MemberStatus,
  names: Inscriptions,
  details: ServerDetail[],
): Part {
  const { radius, font, lines } = geometry;
  const center = serverPosition(geometry, server.id);
  const name = names.texts[server.id - 1] ?? '';
  const look = appearance(server);
  const isOld = isOldLeader(server, run.frame());
  const { role, notes, outline, ...description } = describeServer(server, { ...status, isOld }, t);
  const matrix = at(center);
  const colour = LIGHT[description.colour];
  const isPale = outline === 'pale';
  const isHollow = outline !== 'filled';
  const marks: Mark[] = takesTaps ? [tapTarget(server.id, center, radius)] : [];
  if (hasServer(highlight, server.id))
    marks.push(path(circle(radius + 6), { matrix, fill: LIGHT.accent, fillOpacity: 0.15, stroke: LIGHT.accent }));
  const timer = timerOf(server);
  const reach = radius + geometry.timer + Number(look === 'leader');
  if (timer) marks.push(timerArc(center, reach, timer.left, timer.kind, colour));
  const hollow = {
    fill: look === 'crashed' ? LIGHT.sunken : LIGHT.surface,
    stroke: colour,
    ...(isPale && { strokeWidth: 2 }),
    ...(outline === 'dashed' && { strokeWidth: 2, dash: [5, 3.5] }),
  };
  marks.push(path(shapeOf(look, radius), { matrix, ...(isHollow ? hollow : { fill: colour }) }));
  if (isPale) marks.push(path(shapeOf(look, radius), { matrix, fill: colour, fillOpacity: 0.18 }));
  const onShape = isPale ? LIGHT.ink : isHollow ? colour : LIGHT['on-role'];
  const sign = signOf(look, radius);
  const strokeOpacity = look === 'crashed' ? 0.25 : 1;
  if (sign) marks.push(path(sign, { matrix, stroke: onShape, strokeWidth: 2, strokeOpacity }));
  marks.push(label(name, center.x, center.y, { fill: onShape, size: Math.floor(names.size), weight: '600' }));
  const fullName = t.serverName(server.id);
  const noteOf = ({ text, isNeeded }: ServerDetail) =>
    text === fullName ? `${name}: ${text}` : isNeeded ? `${fullName}: ${text}` : undefined;
  const membership = notes.map((text) => ({ text, fill: LIGHT.muted, isNeeded: true }));
  // A crowd has no room for labels.
  const nowhere = { key: '', importance: IMPORTANCE.extra, spots: () => [], draw: () => [] };
  if (lines === 0)
    return { marks, labels: [...membership, ...details].map((detail) => ({ ...nowhere, note: noteOf(detail) })) };

  const pill = {
    key: `term ${server.id}`,
    importance: IMPORTANCE.term,
    spots: () => termSpots(server.id, t.figure.term(server.term), { geometry, measure }),
    draw: ({ x, y, width, lines: [term = ''] = [] }: Box) => [
      path(box(x - width / 2, y - 8, width, 16, 8), tintOf(server.term)),
      label(term, x, y, { size: MIN_FONT }),
    ],
  };
  const all = [
    ...(fullName === name || fullName === role ? [] : [{ text: fullName, fill: LIGHT.ink, isNeeded: false }]),
    ...membership,
    ...details,
  ];
  const parts = all.map(({ text, isNeeded }) => ({
    texts: [text],
    importance: isNeeded || text === fullName ? IMPORTANCE.client : IMPORTANCE.detail,
  }));
  const caption = layOutCaption(server.id, role, parts, geometry, measure).map((one, i): RingLabel => {
    const detail = all[i - 1];
    const style = detail ? { fill: detail.fill } : { fill: colour, weight: isQuiet(server, highlight) ? '400' : '600' };
    return {
      ...one,
      note: detail && noteOf(detail),
      draw: (spot) => textIn(spot.lines?.[0] ?? '', spot, { ...style, size: font }),
    };
  });
  return { marks, labels: stageHeight ? caption : [pill, ...caption] };
}
