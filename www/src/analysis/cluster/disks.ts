// What is unusual about a server's disk.

import { STATUS } from '../../engine/frame.js';
import type { RunState } from '../../engine/run.js';
import { latestEvents } from '../events/latest-events.js';
import type { FrameServer } from '../index.js';

export type Intervention = 'wiped' | 'forced';

export interface DiskFacts {
  /** What an operator did to the disk of a server that has not run since. */
  intervention?: Intervention;
  /** Its longest sync, if that is longer than the cluster's setting. */
  slowDiskMs?: number;
}

export function readDisk(run: RunState, { id, status, diskLatencyMs }: FrameServer): DiskFacts {
  const { latencyMs = 0, maxLatencyMs = 0 } = run.experiment.cluster.disk ?? {};
  const [stop] =
    status === STATUS.crashed ? latestEvents(run, { server: id, kinds: ['crashed', 'wiped', 'forced'] }) : [];
  return {
    ...((stop?.kind === 'wiped' || stop?.kind === 'forced') && { intervention: stop.kind }),
    ...(diskLatencyMs > Math.max(latencyMs, maxLatencyMs) && { slowDiskMs: diskLatencyMs }),
  };
}
