import type { Intervention } from '../../analysis/cluster/disks.js';
import type { Axis } from './axis.js';
import type { Geometry, Progress } from './geometry.js';
import type { History } from './history.js';

/** The strings in the drawing. */
export interface PictureWords {
  serverName: (id: number) => string;
  termShort: (term: number) => string;
  roleLetter: { preCandidate: string; candidate: string; leader: string };
  cluster: { stopped: Record<Intervention, string> };
  tick: (timeMs: number) => string;
  worldLane: string;
  otherClients: string;
  foldShort: (ms: number) => string;
}

/** Everything that one frame of the diagram shows. */
export interface Picture {
  history: History;
  axis: Axis;
  geometry: Geometry;
  /** The position of the playhead. */
  presentU: number;
  /** Where lanes end: with the last event that is known, or with the present. */
  endU: number;
  progress: Progress;
  /** The causal relation of each event to the selected one; `null` if none is selected. */
  light: Uint8Array | null;
  chosen: number;
  hovered: number;
  words: PictureWords;
  /** A figure has no tooltips or details, so it names AppendEntries too, and labels nothing after the playhead. */
  isFigure?: boolean;
}

/** The opacity of what is outside the selected event's causal past and future. */
export const FADED = 0.13;
