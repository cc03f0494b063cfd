// Makes a staging move in the Sandbox. Import it on demand: figures must not download it.

import { milestonesAround } from '../../analysis/milestones/index.js';
import { Reach } from '../../analysis/reach/reach.js';
import type { StagingMove } from '../../analysis/staging-move.js';
import type { Run } from '../../engine/run.js';
import { isOffered } from '../../moves/staging/offer.js';
import { stageMove } from '../../moves/staging/staging.js';
import type { Commands } from '../commands/commands.js';
import { sayForked } from '../commands/handlers.js';
import type { Store } from '../store.js';
import { newRunView } from '../ui-state.js';
import { moveToNarrate } from './move-list.js';
import { replayMove } from './move-replay.js';

/** Computes the move as one step of the undo stack, and then replays it: for the debugger, or else if `isAnimated`. */
export function makeMove(store: Store, { crashesLeader, ...move }: Commands['stagingMove'], isAnimated: boolean): void {
  store.replay?.finish();
  const { cluster: run, player } = store;
  if (!run || !player) return;
  if (player.isFastForwarding) player.pause();
  const { branch, violations } = run.frame().header;
  const { undo, selection } = store.state;
  const crashed = crashesLeader ? new Reach(run).leader?.id : undefined;
  const record = () => {
    if (crashed) run.crash(crashed);
    return stageMove(run, move);
  };
  const { breakpoints } = store.liveStore;
  const isDebugged = breakpoints.stopsInRust;
  const recorded = breakpoints.move(run, () => undo.act(run, record));
  store.say('');
  if (run.frame().header.branch !== branch) {
    sayForked({ store, run, player });
    // The new branch may give the selected message's id to another message.
    if (selection?.kind === 'message') store.set({ selection: newRunView().selection });
  }
  const isFirstViolation = violations === 0 && run.frame().header.violations > 0;
  if (isAnimated && !isDebugged) replayMove({ store, run, player }, recorded);
  // The next timeout ends a tie before the sentence about it can be read.
  if (isFirstViolation || move.kind === 'splitVote') player.pause();
  store.changed();
}

/** Make leader, if the user's last move was a Time out that the voters have ignored. */
export function suggestedMove(store: Store, run: Run): StagingMove | undefined {
  const last = store.cluster && moveToNarrate(store.cluster);
  const action = last?.actions[0];
  if (!last || action?.type !== 'timeout') return undefined;
  const move: StagingMove = { kind: 'elect', server: action.server };
  const milestones = milestonesAround(run, last.step);
  const isIgnored =
    milestones
      .of('voteRefused', last.step)
      .some(({ server, why }) => server === action.server && why === 'leaderAlive') &&
    !milestones.of('elected', last.step).some(({ server }) => server === action.server);
  return isIgnored && isOffered(run, move) ? move : undefined;
}
