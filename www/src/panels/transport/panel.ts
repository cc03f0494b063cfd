import { type Strings, withPanelWords } from '../../i18n/index.js';
import { commitWindowMs } from '../../model/timeline-marks.js';
import type { Panel, PanelContext } from '../../ui/panel.js';
import { TransportView } from './transport.js';

/** Playback controls and the timeline. */
export function mount(context: PanelContext<Strings>): Panel {
  const { store, t, root } = context;
  const view = new TransportView(context);
  return {
    update(cluster) {
      const { playing, speed, hurrying, compact } = store.state;
      const { header } = cluster.frame();
      const branches = compact ? [] : store.branches.list(cluster);
      view.update({
        ...header,
        ...{ playing, speed, hurrying, compact },
        markers: store.summary.markers,
        commitsMs: cluster.commitTimes(commitWindowMs(header.endTimeMs)),
        branches: branches.map((branch) => ({ ...branch, name: t.branchTitle(branch.name) })),
      });
    },
    async figure() {
      const [{ timelineFigure }, words] = await Promise.all([import('./figure.js'), withPanelWords(t)]);
      const scrubber = root.querySelector('.scrubber');
      return scrubber && timelineFigure(scrubber, words);
    },
  };
}
