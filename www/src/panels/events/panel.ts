import type { Mount } from '../../ui/panel.js';
import { EventListView } from './event-list.js';

/** How many of the latest events are listed. */
const WINDOW = 400;

export const mount: Mount = (context) => {
  const view = new EventListView(context);
  return {
    update(cluster) {
      const since = Math.max(0, cluster.frame().header.events - WINDOW);
      view.update({ events: cluster.events({ since, limit: WINDOW }), playing: context.store.state.playing });
    },
  };
};
