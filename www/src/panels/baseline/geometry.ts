export interface Point {
  x: number;
  y: number;
}

export interface RingGeometry {
  radius: number;
  /** The center of server i + 1. */
  places: Point[];
}

/** Servers at equal angles on an ellipse, the first one on top; two are side by side. */
export function ringGeometry(servers: number, width: number, height: number): RingGeometry {
  const radius = Math.min(26, 170 / servers);
  const [rx, ry] = servers === 1 ? [0, 0] : [width / 2 - radius - 40, height / 2 - radius - 22];
  const places = Array.from({ length: servers }, (_, i) => {
    const angle = (servers === 2 ? Math.PI : -Math.PI / 2) + (2 * Math.PI * i) / servers;
    return { x: width / 2 + rx * Math.cos(angle), y: height / 2 + ry * Math.sin(angle) };
  });
  return { radius, places };
}

export function between(start: Point, end: Point, fraction: number): Point {
  return { x: start.x + (end.x - start.x) * fraction, y: start.y + (end.y - start.y) * fraction };
}

/** The path of a message: from edge to edge, a little to the right of the link. */
export function lane({ places, radius }: RingGeometry, from: number, to: number): { start: Point; end: Point } {
  const a = places[from - 1] ?? { x: 0, y: 0 };
  const b = places[to - 1] ?? a;
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [ux, uy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const at = (along: number) => ({ x: a.x + ux * along - uy * 6, y: a.y + uy * along + ux * 6 });
  return { start: at(radius + 10), end: at(length - radius - 10) };
}
