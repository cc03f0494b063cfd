// What is unusual about a server's disk.

import { STATUS } from '../../engine/frame.js';
import type { RunState } from '../../engine/run.js';
import { latestEvents } from '../events/latest-events.js';
import type { EventView, FrameServer } from '../index.js';

export type Intervention = 'wiped' | 'forced';

export interface DiskFacts {
  /** What an operator did to the disk of a server that has not run since. */
  intervention?: Intervention;
  /** Its longest sync, if that is longer than the cluster's setting. */
  slowDiskMs?: number;
}

export type Reset = Extract<EventView, { kind: Intervention }>;

/** The latest wipe or forced recovery. By default, that of any server and of either kind. */
export function lastReset(
  run: RunState,
  { server = 0, kind }: { server?: number; kind?: Intervention } = {},
): Reset | undefined {
  return latestEvents(run, { ...(server > 0 && { server }), kinds: kind ? [kind] : ['wiped', 'forced'] })[0] as
    | Reset
    | undefined;
}

export function readDisk(run: RunState, { id: server, status, diskLatencyMs }: FrameServer): DiskFacts {
  const { latencyMs = 0, maxLatencyMs = 0 } = run.experiment.cluster.disk ?? {};
  const reset = status === STATUS.crashed && lastReset(run, { server });
  const [restart] = reset ? latestEvents(run, { server, kinds: ['restarted'] }) : [];
  return {
    ...(reset && reset.id > (restart?.id ?? -1) && { intervention: reset.kind }),
    ...(diskLatencyMs > Math.max(latencyMs, maxLatencyMs) && { slowDiskMs: diskLatencyMs }),
  };
}
