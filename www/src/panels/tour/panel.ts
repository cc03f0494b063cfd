import type { Cluster } from '../../engine.js';
import { leaderOf } from '../../model/index.js';
import { rememberTourIsOver } from '../../state/tour.js';
import type { Mount } from '../../ui/panel.js';
import { STEPS } from './steps.js';
import { TourView } from './tour.js';

/** Enough for an election in a healthy cluster. */
const ELECTION_STEPS = 2_000;

export const mount: Mount = (context) => {
  const { store, invalidate } = context;
  const view = new TourView(context);
  // A tour that is past its first step was only remounted, as for another language: the focus stays where it is.
  const resumedAt = store.state.tour || null;
  let shown: number | null = null;
  /** The leader that the "crash" step has selected. */
  let selected: number | undefined;

  /** Selects the leader in the inspector, after running to the first election if necessary. */
  function selectLeader(cluster: Cluster): void {
    if (store.cluster !== cluster) return;
    if (!leaderOf(cluster.frame())) cluster.runUntil({ type: 'leader' }, { maxSteps: ELECTION_STEPS });
    selected = leaderOf(cluster.frame())?.id;
    if (selected) store.set({ selection: { kind: 'server', id: selected } });
    store.showTab('inspect');
    store.changed();
  }

  /** The Crash button acts on the selection, so it is highlighted only while that is the leader. */
  function crashTarget(cluster: Cluster, button: string): string {
    const { selection, tab } = store.state;
    const leader = leaderOf(cluster.frame())?.id;
    // The store must not change while panels are being drawn.
    if (shown !== store.state.tour || (leader && leader !== selected))
      queueMicrotask(() => store.attempt(() => selectLeader(cluster)));
    // The inspector is loaded and drawn independently, so its button is looked for again.
    invalidate();
    const id = leader ?? selected;
    return tab === 'inspect' && selection?.kind === 'server' && selection.id === id ? button : `[data-server="${id}"]`;
  }

  return {
    update(cluster) {
      const { tour: step, still } = store.state;
      if (step === null && shown !== null) rememberTourIsOver();
      const { name, target = '' } = STEPS[step ?? -1] ?? {};
      const asked = shown !== null || step !== resumedAt;
      view.update({ step, target: name === 'crash' ? crashTarget(cluster, target) : target, still, asked });
      shown = step;
    },
    dispose: () => view.dispose(),
  };
};
