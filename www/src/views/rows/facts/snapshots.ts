// What the servers' snapshots hold.

import type { FrameServer } from '../../../analysis/index.js';
import type { Run } from '../../../engine/run.js';
import { findSnapshotState, type SnapshotState, snapshotKey } from '../../shared/logs/snapshots.js';

const found = new WeakMap<Run, Map<string, SnapshotState | null>>();

/** The snapshot that a server has at `step`. Finding it takes a search through the run, so the result is kept. */
export function snapshotOf(run: Run, server: FrameServer, step: number): SnapshotState | null {
  const known = found.get(run) ?? new Map<string, SnapshotState | null>();
  found.set(run, known);
  const key = `${run.frame().header.branch} ${snapshotKey(run, server, step)}`;
  if (!known.has(key)) known.set(key, findSnapshotState(run, server.id, server.lastIncludedIndex, step));
  return known.get(key) ?? null;
}
