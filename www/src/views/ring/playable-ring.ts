import { leaderOf } from '../../analysis/index.js';
import type { CoreStrings } from '../../i18n/index.js';
import type { ReaderMoves } from '../../store/live/reader-moves.js';
import { isMidStory } from '../../ui/controls/stepper.js';
import type { PanelContext, RunPanel } from '../../ui/panel.js';
import { mountRing } from './ring-panel.js';

/** The ring of a figure in which a tap or Enter on a server crashes, restarts or resumes it. */
export function mountPlayableRing(context: PanelContext<CoreStrings>, moves: ReaderMoves): RunPanel {
  const { store, t, root } = context;
  const serverLabel: CoreStrings['serverLabel'] = (server) => moves.tapLabel(server, t);
  const ring = mountRing({ ...context, t: { ...t, serverLabel } }, undefined, {
    toggleMenu() {},
    onServer(id) {
      const server = store.run?.frame().servers[id - 1];
      if (server) moves.tap(server);
    },
  });
  root.classList.add('takes-taps');
  return {
    ...ring,
    figure() {
      // An exported picture cannot be tapped, so remove the suggestion. The next frame restores it.
      root.querySelector('[data-suggested]')?.removeAttribute('data-suggested');
      context.invalidate();
      return ring.figure?.();
    },
    frame(run) {
      ring.frame?.(run);
      const queued = moves.queue.value.flatMap((request) => ('server' in request ? request.server : []));
      const suggested =
        moves.count === 0 && !moves.hasFailed.value && !isMidStory(context) && leaderOf(run.frame())?.id;
      for (const mark of root.querySelectorAll<SVGElement>('[data-server]')) {
        const id = Number(mark.dataset.server);
        mark.toggleAttribute('data-queued', queued.includes(id));
        mark.toggleAttribute('data-suggested', id === suggested);
        // Here a server is an action button, and not a toggle.
        mark.removeAttribute('aria-pressed');
      }
    },
  };
}
