// What a snapshot holds, and what its cell says.

import { lastReset } from '../../../analysis/cluster/disks.js';
import type { FrameServer } from '../../../analysis/index.js';
import { isRestoring } from '../../../engine/frame.js';
import { atHead, can, type Run } from '../../../engine/run.js';
import type { CoreStrings } from '../../../i18n/index.js';
import type { SnapshotFacts } from '../../../scenario/presentation/log-cells.js';
import { shownValue } from '../../../util/shown-value.js';

export interface SnapshotState {
  pairs: [key: string, value: string][];
  /** The snapshot has further keys. */
  isTruncated: boolean;
}

const MAX_KEYS = 12;
const MAX_RESTARTS = 64;

/** Identifies the snapshot that a server has at a step of the current branch, so that its state can be cached. */
export function snapshotKey(run: Run, server: FrameServer, step = run.frame().header.step): string {
  const { id, lastIncludedIndex, status } = server;
  // After a wipe or a forced recovery, the same index may hold other values.
  const reset = lastReset(step === run.frame().header.step ? run : run.at(step), { server: id });
  // The values of a forced snapshot may be unknown until its server has started.
  return `${id} ${lastIncludedIndex} ${status} ${isRestoring(server)} ${reset?.id}`;
}

/** A run does not list the keys of a finished snapshot, so they are read at the step at which the server took or restored it. */
export function findSnapshotState(
  run: Run,
  server: number,
  index: number,
  upTo = run.frame().header.step,
): SnapshotState | null {
  if (!can(run, 'raft')) return null;
  // A crash can lose a snapshot that is being restored, so that does not count. Only a wipe lowers the index of any other.
  const hasIt = (step: number) => {
    const then = run.at(step).frame().servers[server - 1] as FrameServer;
    return (isRestoring(then) ? then.lastApplied : then.lastIncludedIndex) >= index;
  };
  if (!hasIt(upTo)) return null;
  let low = lastReset(run.at(upTo), { server, kind: 'wiped' })?.step ?? 0;
  let high = upTo;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (hasIt(middle)) high = middle;
    else low = middle + 1;
  }
  const steps = [low, Math.max(0, low - 1)];
  // A forced recovery writes the snapshot of a stopped server, which loads it when it starts.
  const forced = lastReset(run.at(low), { server, kind: 'forced' });
  if (forced?.step === low) {
    const restarts = atHead(run).lastEvents({ server, kinds: ['restarted'], since: forced.id, limit: MAX_RESTARTS });
    steps.push(...restarts.slice(-1).map(({ step }) => step));
  }
  for (const step of steps) {
    const then = run.at(step);
    const { lastApplied, snapshotBegun, state, stateTruncated } = then.inspect(server);
    const held = snapshotBegun === index && then.details(server).snapshotState;
    if (held) return { pairs: held, isTruncated: false };
    if (lastApplied === index) return { pairs: Object.entries(state), isTruncated: stateTruncated };
  }
  return null;
}

/** Such as `x=0, y=9`. Empty if the state is empty or unknown. */
export function stateText(state: SnapshotState | null, t: CoreStrings): string {
  if (!state) return '';
  const pairs = state.pairs.map(([key, value]) => (t.isLabel(key, value) ? key : `${key}=${shownValue(value)}`));
  const isCut = state.isTruncated || pairs.length > MAX_KEYS;
  return [...pairs.slice(0, MAX_KEYS), ...(isCut ? ['…'] : [])].join(', ');
}

export interface SnapshotForm {
  lines: string[];
  hasTerm: boolean;
  hasState: boolean;
}

/** What a snapshot's cell can say, the fullest first. `isTall`: the cell has room for two lines. */
export function snapshotForms(
  { lastIncludedIndex: index, lastIncludedTerm: term, isRestoring }: SnapshotFacts,
  state: string,
  isTall: boolean,
  t: CoreStrings,
): SnapshotForm[] {
  const long = t.logs.snapshot({
    lastIncludedIndex: index,
    lastIncludedTerm: term,
    lastDiscardedIndex: index,
    isRestoring,
  });
  const short = isRestoring ? `${t.logs.restoring} ≤ ${index}` : `≤ ${index} · T${term}`;
  const withState = state ? [long, short].map((head) => (isTall ? [head, state] : [`${head}: ${state}`])) : [];
  return [
    ...withState.map((lines) => ({ lines, hasTerm: true, hasState: true })),
    ...[long, short].map((head) => ({ lines: [head], hasTerm: true, hasState: false })),
    { lines: [`≤ ${index}`], hasTerm: false, hasState: false },
  ];
}
