// Sentences about snapshots that servers take, send and restore.

import type { FrameServer } from '../../analysis/index.js';
import { needsAnotherSnapshot, needsSnapshot } from '../../analysis/logs/snapshot-need.js';
import { isUp } from '../../analysis/reach/connectivity.js';
import { isRestoring } from '../../engine/frame.js';
import { type Sentence, say } from './sentences.js';
import type { Situation } from './situation.js';

/** `FrameProgress.state` during a snapshot transfer. */
const SENDING_SNAPSHOT = 3;

/** Describes a snapshot that is being sent or restored, or that a follower has installed since the move. */
export function describeSnapshot(now: Situation): Sentence[] {
  const { network, run, words } = now;
  const { leader } = network;
  const isReceiving = (server: FrameServer, sender: FrameServer): boolean =>
    needsSnapshot(server, sender) &&
    !isRestoring(server) &&
    run.frame().progress(sender.id, server.id).state === SENDING_SNAPSHOT;
  const receiver = leader && network.reachedBy(leader).find((server) => isReceiving(server, leader));
  const installed = now.since('snapshotInstalled').at(-1);
  if (receiver && installed?.step !== run.frame().header.step)
    return say('snapshot', words.sendsSnapshot(now.name(receiver), now.name(leader)));
  const restoring = network.members.filter((server) => isUp(server) && isRestoring(server));
  if (restoring.length > 0)
    return say('snapshot', words.restoring(now.names(restoring), restoring.length), describeNextSnapshot(now));
  if (!installed || now.freePlay?.live?.isOldNews(now, installed)) return [];
  return say('snapshot', words.sentSnapshot(now.name(installed.server), now.name(installed.sender)));
}

/** Names a member whose restore will end too late for it to continue from the leader's log. */
export function describeNextSnapshot(now: Situation): string | undefined {
  const { leader, members } = now.network;
  const late = leader && members.find((server) => needsAnotherSnapshot(now.run.frame(), server, leader));
  return late && now.words.needsAnotherSnapshot(now.name(late), now.name(leader), late.lastIndex + 1);
}

/** Describes the snapshots that the move has asked for. */
export function describeCompaction(now: Situation): string {
  const { words } = now;
  const asked = now.run
    .frame()
    .servers.filter(({ id }) => now.actions.some((one) => one.type === 'snapshot' && one.server === id));
  if (asked.some(({ takingSnapshot }) => takingSnapshot)) return words.compacting;
  const compacted = now.since('compacted');
  const done = asked.filter(({ id }) => compacted.some(({ server }) => server === id));
  if (done.length === 0) return words.notCompacted;
  const keeping = done.filter(({ keepsEntries }) => keepsEntries);
  return describeKeeping(now, keeping) ?? words.compacted(now.names(done), done.length);
}

/** Says which entries these servers keep beside the snapshots that they have just taken. */
export function describeKeeping(now: Situation, servers: readonly FrameServer[]): string | undefined {
  const [one, ...others] = servers.map((server) => [server.firstRetainedIndex, server.lastIncludedIndex] as const);
  if (!one) return undefined;
  const isSame = others.every(([first, last]) => first === one[0] && last === one[1]);
  return now.words.keeping(now.names(servers), servers.length, isSame ? one : undefined);
}
