import { isSpare } from '../../../analysis/index.js';
import type { Mount } from '../../../ui/panel.js';
import { BreakpointsView } from './breakpoints.js';

export const mount: Mount = (context) => {
  const view = new BreakpointsView(context);
  const { breakpoints } = context.store.liveStore;
  return {
    update: (cluster) =>
      view.update({
        breakpoints: breakpoints.list(cluster),
        deleted: breakpoints.lastRemoved,
        latest: breakpoints.latest(cluster),
        servers: cluster
          .frame()
          .servers.filter((server) => !isSpare(server))
          .map(({ id }) => id),
      }),
  };
};
