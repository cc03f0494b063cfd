// Makes a staging move in the Sandbox. Import it on demand: figures must not download it.

import type { Run } from '../../engine/run.js';
import type { Strings } from '../../i18n/index.js';
import { namesIn } from '../../i18n/named.js';
import { stagingLabels } from '../../i18n/staging.js';
import type { Commands } from '../../model/commands/commands.js';
import { milestonesAround } from '../../model/milestones/index.js';
import { Reach } from '../../model/reach/reach.js';
import type { RecordedMove, StagingMove } from '../../model/staging-move.js';
import { isOffered } from '../../moves/staging/offer.js';
import { stageMove } from '../../moves/staging/staging.js';
import { type Narration, narrateCluster, type UserMove } from '../../narration/moves/narrate.js';
import { describeStaging } from '../../narration/staging/describe.js';
import { languageIn } from '../../util/language.js';
import { sayForked } from '../commands.js';
import type { Store } from '../store.js';
import { newRunView } from '../ui-state.js';
import { findMoveToNarrate, noteMove } from './last-move.js';
import { replayMove } from './move-replay.js';

/** Computes the move as one step of the undo stack, and then replays it: for the debugger, or else if `isAnimated`. */
export function makeMove(store: Store, { crashesLeader, ...move }: Commands['stagingMove'], isAnimated: boolean): void {
  store.replay?.finish();
  const { cluster: run, player } = store;
  if (!run || !player) return;
  if (player.isFastForwarding) player.pause();
  const { branch, step, violations } = run.frame().header;
  const { undo, selection } = store.state;
  const crashed = crashesLeader ? new Reach(run).leader?.id : undefined;
  const record = () => {
    if (crashed) run.crash(crashed);
    return stageMove(run, move);
  };
  const { breakpoints } = store.workbench;
  const isDebugged = breakpoints.stopsInRust;
  const recorded = breakpoints.move(run, () => {
    const result = undo.act(run, record);
    const made: UserMove = { step, actions: [] };
    noteMove(run, made, narratorOf(run, result, made, crashed));
    return result;
  });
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

/**
 * Names the move while it is replayed, and then tells its result. Once the run goes on, news replaces the details.
 * `crashed` is the leader that was crashed just before it.
 */
function narratorOf(
  run: Run,
  recorded: RecordedMove,
  made: UserMove,
  crashed?: number,
): (t: Strings) => Narration | null {
  const afterwards: UserMove = { step: recorded.end, actions: [] };
  const texts = new Map<string, string[]>();
  return (t) => {
    const { step, violations } = run.frame().header;
    if (step < recorded.begin) return null;
    if (step < recorded.end)
      return {
        move: `${namesIn(stagingLabels(t).name(recorded.move), t)}…`,
        result: '',
        sentences: [],
        isProblem: false,
      };
    const isPast = step > recorded.end;
    const key = `${t.tag} ${isPast}`;
    if (!texts.has(key)) texts.set(key, describeStaging(run, recorded, t, { isPast }));
    const [move = '', ...details] = texts.get(key) ?? [];
    const news = narrateCluster(run, violations > 0 ? made : afterwards, t);
    const isBroken = news.sentences.some(({ topic }) => topic === 'violation');
    if (isPast || isBroken) return { ...news, move };
    if (crashed) details.push(stagingLabels(t).crashedFirst(t.serverName(crashed)));
    const result = details.join(languageIn(t.tag) === 'zh' ? '' : ' ');
    return { move, result, sentences: [], isProblem: recorded.outcome !== 'done' };
  };
}

/** Make leader, if the user's last move was a Time out that the voters have ignored. */
export function suggestedMove(store: Store, run: Run): StagingMove | undefined {
  const last = findMoveToNarrate(run, store.summary.markers);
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
