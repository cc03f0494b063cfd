// The possible positions of a server's caption. The role goes next to the server, and each detail next to the role.

import { type Geometry, lineHeight, serverPosition } from '../geometry/geometry.js';
import { distance } from '../geometry/walls.js';
import { type Box, IMPORTANCE, type Label, type Placement, type Spot } from './placement.js';
import { besideServer, insideView, type Measure, sizeOf } from './spots.js';

export interface CaptionPart {
  /** The text, followed by shorter forms for tight spaces. */
  texts: readonly string[];
  importance: number;
  isBold?: boolean;
}

/** Returns one label for the role and one for each part. Their boxes carry the chosen text in `lines`. */
export function layOutCaption(
  id: number,
  role: string,
  parts: readonly CaptionPart[],
  geometry: Geometry,
  measure: Measure,
): [role: Label, ...parts: Label[]] {
  const { font, lines } = geometry;
  const place = serverPosition(geometry, id);
  const roleKey = `role ${id}`;
  const keys = parts.map((_, i) => `detail ${id} ${i}`);
  const boxOf = (text: string, isBold?: boolean) => ({ ...sizeOf(measure, text, font, isBold), lines: [text] });
  const isNearest = (box: Box) =>
    [...geometry.places.values()].every((other) => distance(box, other) >= distance(box, place));

  function* roleSpots(): Generator<Spot> {
    const size = boxOf(role, true);
    const [first] = parts;
    // On a single line, the role and its first detail are centered together.
    const rest = lines === 1 && first ? boxOf(`· ${first.texts[0]}`, first.isBold).width : 0;
    for (const [whole] of besideServer(place, { ...size, width: size.width + rest }, geometry)) {
      yield [{ ...whole, ...size, x: whole.x - rest / 2 }];
      break;
    }
    yield* besideServer(place, size, geometry);
  }

  function* partSpots(
    { texts, isBold, importance }: CaptionPart,
    i: number,
    placed: Placement,
  ): Generator<Spot | null> {
    const [head, ...earlier] = [roleKey, ...keys.slice(0, i)].flatMap((key) => placed.get(key)?.spot[0] ?? []);
    if (!head) return;
    const last = earlier.at(-1) ?? head;
    const away = head.y < place.y ? -1 : 1;
    for (const text of texts) {
      const size = boxOf(text, isBold);
      const stacked = ({ x, y, width }: Box, align = 0): Spot => [
        insideView({ ...size, x: x + (align * (size.width - width)) / 2, y: y + away * lineHeight(font) }, geometry),
      ];
      const inLine = ({ x, y, width }: Box, side: number): Spot => {
        const box = boxOf(side > 0 ? `· ${text}` : `${text} ·`, isBold);
        return [{ ...box, x: x + (side * (width + box.width)) / 2, y }];
      };
      // A line of several details can reach a neighbour, and would seem to describe that. Only a required detail goes there,
      // and only if it has no other room.
      const afterLast = (side: number): Spot | null => {
        const spot = inLine(last, side);
        return last === head || isNearest(spot[0]) ? spot : null;
      };
      if (lines === 1) yield afterLast(1);
      yield stacked(head);
      yield* [stacked(last), stacked(head, 1), stacked(head, -1)];
      yield* [afterLast(1), afterLast(-1), inLine(head, 1), inLine(head, -1)];
      yield* besideServer(place, size, geometry);
      if (importance > IMPORTANCE.detail) yield* [inLine(last, 1), inLine(last, -1)];
    }
  }

  return [
    { key: roleKey, importance: IMPORTANCE.role, spots: roleSpots },
    ...parts.map((part, i) => ({
      key: keys[i] as string,
      importance: part.importance,
      spots: (placed: Placement) => partSpots(part, i, placed),
    })),
  ];
}
