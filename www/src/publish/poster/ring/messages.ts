// The messages in flight on a poster's ring.

import { hasMessage, reveals } from '../../../model/figure/highlight.js';
import { type FrameMessage, KIND_NAMES } from '../../../model/index.js';
import { messagesAtRest } from '../../../panels/stage/at-rest.js';
import { type Geometry, lane } from '../../../panels/stage/geometry/geometry.js';
import { between } from '../../../panels/stage/geometry/walls.js';
import { type Box, IMPORTANCE, overlap } from '../../../panels/stage/labels/placement.js';
import { around, MIN_FONT, sizeOf } from '../../../panels/stage/labels/spots.js';
import { bodyPath, lookOf } from '../../../panels/stage/marks/message-mark.js';
import { path } from '../../../ui/graphics/marks.js';
import { measure } from '../../../ui/graphics/text.js';
import { LIGHT } from '../colours.js';
import type { Scene } from '../view.js';
import { at, line, type Part, textIn } from './ring-part.js';

/** More would hide the servers. */
const MAX_MESSAGES = 12;
/** Where on its way a message may be drawn, the best place first. */
const PLACES = [0.5, 0.65, 0.35, 0.8, 0.2, 1, 0];

/**
 * The highlighted messages, or else those that the caption can be about. They keep clear of
 * `taken`. One message of each kind is named.
 */
export function messages(
  { run, t, highlight, story }: Scene,
  geometry: Geometry,
  taken: Box[],
): Part & { bodies: Box[] } {
  const frame = run.frame();
  const all = frame.messages
    .slice(0, frame.header.messages)
    .filter(({ from, to }) => geometry.places.has(from) && geometry.places.has(to));
  const meant = all.filter(
    ({ kind, from, to }) =>
      hasMessage(highlight, KIND_NAMES[kind], from, to) ||
      (KIND_NAMES[kind] === 'InstallSnapshot' && reveals(highlight, 'snapshot')),
  );
  const isTelling = (one: FrameMessage) =>
    !frame.cut(one.from, one.to) && lookOf(one).shape !== 'heart' && KIND_NAMES[one.kind] !== 'AppendEntriesReply';
  const shown = (meant.length > 0 ? meant : all.filter(messagesAtRest(run, story, highlight) ?? isTelling)).slice(
    0,
    MAX_MESSAGES,
  );
  const part: Part = { marks: [], labels: [] };
  const bodies: (Box & { kind: number })[] = [];
  for (const message of shown) {
    const { kind, from, to, success } = message;
    const { start, end } = lane(geometry, from, to);
    const { family, shape } = lookOf(message);
    const colour = { vote: LIGHT.candidate, prevote: LIGHT.precandidate, append: LIGHT.leader }[family];
    const size = { kind, width: 3 * geometry.message, height: 2 * geometry.message };
    const body = PLACES.map((fraction) => ({ ...between(start, end, fraction), ...size })).find(
      (one) => ![...taken, ...bodies].some((other) => overlap(one, other)),
    );
    if (body) {
      const look = { matrix: at(body), stroke: colour, strokeWidth: 1.5 };
      bodies.push(body);
      part.marks.push(
        path(line(start, body), { stroke: colour, strokeWidth: 2, strokeOpacity: 0.4 }),
        path(bodyPath(shape, geometry.message - 1), { ...look, fill: shape === 'reply' ? LIGHT.surface : colour }),
      );
      if (shape === 'reply' && success >= 0)
        part.marks.push(path(success ? 'M-3 0l2 2.5l4 -5' : 'M-2.5 -2.5l5 5m0 -5l-5 5', look));
    }
    const alike = shown.filter((other) => other.kind === kind);
    if (alike[0] !== message) continue;
    const name = KIND_NAMES[kind] ?? '';
    const ways = alike.map((one) => `${t.serverName(one.from)} → ${t.serverName(one.to)}`);
    const gaps = [geometry.message + 2, geometry.message + 8];
    part.labels.push({
      key: name,
      importance: IMPORTANCE.extra,
      note: meant.length > 0 ? `${name}: ${ways.join(', ')}` : undefined,
      spots: () =>
        bodies
          .filter((one) => one.kind === kind)
          .flatMap((one) => [...around(one, gaps, sizeOf(measure, name, MIN_FONT), 1, geometry)]),
      draw: (spot) => textIn(name, spot, { fill: meant.length > 0 ? colour : LIGHT.muted }),
    });
  }
  return { ...part, bodies };
}
