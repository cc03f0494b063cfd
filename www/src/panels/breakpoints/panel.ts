import type { Cluster } from '../../engine.js';
import { BreakpointsView } from './breakpoints.js';
import type { PanelHost } from '../../ui/view.js';
import type { Breakpoints } from '../../state/breakpoints.js';

/** What the panel of breakpoints needs. */
export class BreakpointsPane {
  readonly #view: BreakpointsView;

  constructor(host: PanelHost) {
    this.#view = new BreakpointsView(host);
  }

  update(cluster: Cluster, breakpoints: Breakpoints): void {
    this.#view.update({
      breakpoints: breakpoints.list(cluster),
      deleted: breakpoints.lastRemoved,
      latest: breakpoints.latest(cluster),
      servers: cluster.frame().header.servers,
    });
  }
}
