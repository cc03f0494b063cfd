import { rememberTourIsOver } from '../../state/tour.js';
import type { Mount } from '../../ui/panel.js';
import { TourView } from './tour.js';

export const mount: Mount = (context) => {
  const view = new TourView(context);
  // A tour that is past its first step was only mounted again, as for another language: the focus stays where it is.
  const resumedAt = context.store.state.tour || null;
  let shown: number | null = null;
  return {
    update() {
      const { tour: step, still } = context.store.state;
      if (step === shown) return;
      if (step === null) rememberTourIsOver();
      view.update({ step, still, asked: shown !== null || step !== resumedAt });
      shown = step;
    },
    dispose: () => view.dispose(),
  };
};
