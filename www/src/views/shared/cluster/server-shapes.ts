// The outline of a server in each role, as a path around the origin.

import type { Appearance, FrameServer } from '../../../analysis/index.js';
import { STATUS, TIMER } from '../../../engine/frame.js';

export type TimerKind = 'election' | 'heartbeat';

/** The timer that is drawn around a server, and the fraction of it that is left. */
export function timerOf(server: FrameServer): { kind: TimerKind; left: number } | null {
  const { status, timerKind, timerTotalMs, timerRemainingMs } = server;
  if (timerKind === TIMER.none || status !== STATUS.up || timerTotalMs <= 0) return null;
  const kind = timerKind === TIMER.election ? 'election' : 'heartbeat';
  return { kind, left: Math.min(1, timerRemainingMs / timerTotalMs) };
}

export function shapeOf(look: Appearance, r: number): string {
  switch (look) {
    case 'leader':
      return polygon(6, r * 1.16, Math.PI / 6);
    case 'candidate':
      return polygon(4, r * 1.16, 0);
    case 'preCandidate':
      return polygon(8, r * 1.02, Math.PI / 8);
    default:
      return circle(r);
  }
}

/** Where an arm of the cross begins and ends on each axis, as parts of the radius. */
const CROSS_ARM = [0.38, 0.68];

export function signOf(look: Appearance, r: number): string {
  const s = r * 0.26;
  if (look === 'crashed') {
    // The cross leaves its middle free for the server's name.
    const arm = (x: number, y: number) =>
      CROSS_ARM.map((part) => [x, y].map((sign) => formatCoordinate(sign * part * r)).join(' '));
    return [arm(-1, -1), arm(1, -1), arm(-1, 1), arm(1, 1)].map(([from, to]) => `M${from}L${to}`).join('');
  }
  if (look === 'paused') {
    const y = -r * 0.72;
    return `M${-s * 0.6} ${y}V${y + s * 1.1}M${s * 0.6} ${y}V${y + s * 1.1}`;
  }
  return '';
}

export function circle(r: number): string {
  return `M${-r} 0A${r} ${r} 0 1 1 ${r} 0A${r} ${r} 0 1 1 ${-r} 0Z`;
}

/** A polygon with softly rounded corners. */
function polygon(corners: number, r: number, turn: number): string {
  const point = (i: number) => {
    const angle = turn + (2 * Math.PI * i) / corners - Math.PI / 2;
    return { x: r * Math.cos(angle), y: r * Math.sin(angle) };
  };
  let path = '';
  for (let i = 0; i < corners; i++) {
    const before = point(i - 1);
    const corner = point(i);
    const after = point(i + 1);
    const soft = 0.16;
    const from = { x: corner.x + (before.x - corner.x) * soft, y: corner.y + (before.y - corner.y) * soft };
    const to = { x: corner.x + (after.x - corner.x) * soft, y: corner.y + (after.y - corner.y) * soft };
    path += `${i === 0 ? 'M' : 'L'}${formatCoordinate(from.x)} ${formatCoordinate(from.y)}Q${formatCoordinate(corner.x)} ${formatCoordinate(corner.y)} ${formatCoordinate(to.x)} ${formatCoordinate(to.y)}`;
  }
  return `${path}Z`;
}

export function formatCoordinate(value: number): string {
  return value.toFixed(2);
}
