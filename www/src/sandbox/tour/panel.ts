import { leaderOf } from '../../analysis/index.js';
import type { Cluster } from '../../engine.js';
import { rememberTourIsOver } from '../../store/tour.js';
import type { Mount } from '../../ui/panel.js';
import { STEPS } from './steps.js';
import { TourView } from './tour.js';

/** Enough for an election in a healthy cluster. */
const ELECTION_STEPS = 2_000;

export const mount: Mount = (context) => {
  const { store } = context;
  const view = new TourView(context);
  // A tour that is past its first step was only remounted, as for another language: the focus stays where it is.
  const resumedAt = store.state.tour || null;
  let shown: number | null = null;
  /** The "crash" step points at this server, also after it has crashed. */
  let lastLeader = 1;

  function runToLeader(cluster: Cluster): void {
    if (store.cluster !== cluster) return;
    store.liveStore.breakpoints.move(cluster, () => cluster.runUntil({ type: 'leader' }, { maxSteps: ELECTION_STEPS }));
    store.changed();
  }

  return {
    update(cluster) {
      const { tour: step, still } = store.state;
      if (step === null && shown !== null) rememberTourIsOver();
      const { name, target = '' } = STEPS[step ?? -1] ?? {};
      const leader = leaderOf(cluster.frame())?.id;
      lastLeader = leader ?? lastLeader;
      // The store must not change while panels are being drawn.
      if (name === 'crash' && shown !== step && !leader)
        queueMicrotask(() => store.attempt(() => runToLeader(cluster)));
      view.update({
        step,
        target: name === 'crash' ? `${target}[data-server="${lastLeader}"] .shape` : target,
        still,
        asked: shown !== null || step !== resumedAt,
      });
      shown = step;
    },
    dispose: () => view.dispose(),
  };
};
