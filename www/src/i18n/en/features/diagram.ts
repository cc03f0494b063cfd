import { decimal } from '../../numbers.js';

const ms = (timeMs: number): string => `${decimal(timeMs, 1)} ms`;
const count = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? '' : 's'}`;

/** The size of an event's causal past or future. */
export interface Cone {
  events: number;
  lanes: number;
}

const size = ({ events, lanes }: Cone): string => `${count(events, 'event')} on ${count(lanes, 'lane')}`;

/** The strings of the space-time diagram. */
export const diagram = {
  label:
    'Space-time diagram. Left and Right move along a lane, Up goes to the cause, Down follows the message, Page Up and Page Down change lanes, and Enter jumps to the event.',
  hint: 'Select an event to highlight its causal past and future. Drag to pan, Ctrl+wheel to zoom, Shift+drag to zoom to a range.',
  touchHint: 'Tap an event to highlight its causal past and future. Drag to pan, and pinch to zoom.',
  worldLane: 'actions',
  otherClients: 'others',
  tick: ms,
  foldShort: (idleMs: number): string =>
    `idle ${idleMs < 1_000 ? `${Math.round(idleMs)} ms` : `${(idleMs / 1_000).toFixed(1)} s`}`,
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  fit: 'Whole run',
  fitHint: 'Show the whole run',
  follow: 'Follow playback',
  fold: 'Collapse idle periods',
  range: (fromMs: number, toMs: number): string => `${ms(fromMs)} to ${ms(toMs)}`,
  cones: (past: Cone, future: Cone): string =>
    `Causal past: ${size(past)} (solid blue). Causal future: ${size(future)} (dashed violet).`,
  ways: { back: 'caused by', along: 'leads to', before: 'previous on this lane', after: 'next on this lane' },
  go: 'Jump to this event',
};
