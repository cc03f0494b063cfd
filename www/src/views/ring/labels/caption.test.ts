import { expect, test } from 'vitest';
import { layOut, serverPosition } from '../geometry/geometry.js';
import { layOutCaption } from './caption.js';
import { type Box, IMPORTANCE, type Label, type Placement } from './placement.js';

const geometry = layOut({ width: 390, height: 260, groups: [[1, 2, 3]], hasFooter: false });
const measure = (text: string): number => 6 * text.length;
const ABOVE_PX = 30;

/** For each spot of a further detail of S3, best first: whether it continues a line that ends just before its neighbour S2. */
function spotsAtNeighbour(importance: number, lines: 1 | 2): boolean[] {
  const [own, neighbour] = [serverPosition(geometry, 3), serverPosition(geometry, 2)];
  const parts = [
    { texts: ['its voters'], importance: IMPORTANCE.term },
    { texts: ['restoring'], importance },
  ];
  const [role, first, second] = layOutCaption(3, 'Candidate', parts, { ...geometry, lines }, measure) as [
    Label,
    Label,
    Label,
  ];
  const line: Box = { x: own.x, y: own.y - ABOVE_PX, width: 2 * (neighbour.x - own.x - ABOVE_PX), height: 14 };
  const placed: Placement = new Map([
    [role.key, { label: role, index: 0, spot: [{ ...line, y: own.y + ABOVE_PX, width: 60 }] }],
    [first.key, { label: first, index: 0, spot: [line] }],
  ]);
  return [...second.spots(placed)].map((spot) => spot?.[0].y === line.y && spot[0].x > line.x + line.width / 2);
}

test.for([1, 2] as const)('with %i lines, an optional detail does not continue one to another server', (lines) => {
  expect(spotsAtNeighbour(IMPORTANCE.detail, lines)).not.toContain(true);
});

test.for([1, 2] as const)(
  'with %i lines, a required detail does so only after all spots at its own server',
  (lines) => {
    const spotsAtOwnServer = spotsAtNeighbour(IMPORTANCE.detail, lines).length;
    expect(spotsAtNeighbour(IMPORTANCE.highlighted, lines).indexOf(true)).toBe(spotsAtOwnServer);
  },
);
