// Finds the stages of a snapshot other than its install. The Sandbox has a stop and a sentence for each.

import { eventsOfStep, stateAt } from '../../analysis/events/step-events.js';
import type { EventView } from '../../analysis/index.js';
import { needsSnapshot } from '../../analysis/logs/snapshot-need.js';
import { type Frame, ROLE, STATUS } from '../../engine/frame.js';
import type { Run } from '../../engine/run.js';

/**
 * `needed`: a follower asks for an entry that the leader has discarded. `undeliverable`: the leader cannot reach it. `restored`:
 * a restore that took time ends.
 */
export type SnapshotStage =
  | { type: 'taken'; index: number }
  | { type: 'needed'; index: number }
  | { type: 'restored' }
  | { type: 'sent' | 'undeliverable'; follower: number };

export function snapshotStageOf(run: Run, event: EventView): SnapshotStage | undefined {
  const { kind, data, step } = event;
  const server = event.server ?? 0;
  switch (kind) {
    case 'logCompacted':
      return { type: 'taken', index: data.index };
    case 'restored':
      return endsSlowRestore(eventsOfStep(run, step)) ? { type: 'restored' } : undefined;
    case 'appendRejected': {
      const { servers } = stateAt(run, step).frame();
      const [leader, lastIndex = 0] = [servers[data.leader - 1], servers[server - 1]?.lastIndex];
      const isCompacted = leader?.role === ROLE.leader && needsSnapshot({ lastIndex }, leader);
      return isCompacted && isFirstRejection(run, event) ? { type: 'needed', index: lastIndex + 1 } : undefined;
    }
    case 'progressChanged': {
      if (data.state !== 'snapshot') return undefined;
      const { follower } = data;
      return { type: reaches(stateAt(run, step).frame(), server, follower) ? 'sent' : 'undeliverable', follower };
    }
    case 'delivered': {
      // If the first chunk was lost, the leader learns that from a reply, and sends it again.
      if (data.kind !== 'InstallSnapshotReply') return undefined;
      const isSent = eventsOfStep(run, step).some(
        (one) => one.kind === 'sent' && one.data.kind === 'InstallSnapshot' && one.data.to === data.from,
      );
      const isFirst = isSent && stateAt(run, step).frame().progress(data.to, data.from).snapshotSent === 0;
      return isFirst ? { type: 'sent', follower: data.from } : undefined;
    }
    default:
      return undefined;
  }
}

/** Whether the events of a step end a restore that began in an earlier one. */
export const endsSlowRestore = (events: readonly EventView[]): boolean =>
  events.some(({ kind }) => kind === 'restored') &&
  !events.some(({ kind }) => kind === 'snapshotInstalled' || kind === 'restarted');

/** A follower rejects every message until the leader has heard from it. */
function isFirstRejection(run: Run, { id, server }: EventView): boolean {
  const kinds = ['appendRejected', 'appendAccepted', 'snapshotInstalled', 'restarted'] as const;
  return run.lastEvents({ until: id, server: server ?? 0, kinds })[0]?.kind !== 'appendRejected';
}

/** Whether a running server gets the messages of another. */
export const reaches = (frame: Frame, from: number, to: number): boolean =>
  frame.servers[to - 1]?.status === STATUS.up && !frame.cut(from, to) && !frame.link(from, to)?.held;
