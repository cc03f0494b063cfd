import { commitWindowMs } from '../../analysis/events/mark-places.js';
import { can, type Run } from '../../engine/run.js';
import { type Strings, withPanelWords } from '../../i18n/index.js';
import { ChangePresses } from '../../store/live/change-presses.js';
import { isRightAfterMove } from '../../store/live/move-list.js';
import { needing } from '../../store/playback-commands.js';
import type { Store } from '../../store/store.js';
import { backLabel } from '../../ui/back-label.js';
import type { PanelContext, RunPanel } from '../../ui/panel.js';
import { TransportView } from './transport.js';

/** Playback controls and the timeline. */
export function mount(context: PanelContext<Strings>): RunPanel {
  const { store, t, root } = context;
  const view = new TransportView(context);
  const presses = new ChangePresses();
  const press = needing<'cluster', 1 | -1>('cluster', (on, direction) => presses.press(on, direction));
  return {
    update(run) {
      const { playing, speed, isSkippingIdle, stack } = store.state;
      const hasBranches = can(run, 'cluster');
      const { header } = run.frame();
      const branches = hasBranches ? store.liveStore.branches.list(run) : [];
      view.update({
        ...header,
        playing,
        speed,
        isSkippingIdle,
        hasBranches,
        hasChangeKeys: store.surface.ownsPage,
        wayBack: stack.length > 0 ? backLabel(stack, t) : null,
        isRequestWaiting: !playing && isRequestWaiting(store, run),
        markers: store.summary.markers,
        memberTerms: store.loader.liveStore?.termStarts(),
        commitsMs: run.commitTimes(commitWindowMs(header.endTimeMs)),
        branches: branches.map((branch) => ({ ...branch, name: t.branchTitle(branch.name) })),
      });
    },
    commands: { stepToChange: (direction) => press(store, direction) },
    async figure() {
      const [{ timelineFigure }, words] = await Promise.all([import('./figure.js'), withPanelWords(t)]);
      const scrubber = root.querySelector('.scrubber');
      return scrubber && timelineFigure(scrubber, words);
    },
  };
}

/** Whether the user has just made a request that has no answer yet. */
function isRequestWaiting(store: Store, run: Run): boolean {
  const request = store.summary.lastRequest;
  if (request?.outcome !== null && store.goal === null) return false;
  if (can(run, 'cluster')) return isRightAfterMove(run);
  // The run of another design has no list of moves.
  return !store.state.undo.isEmpty && request?.calledMs === run.frame().header.timeMs;
}
