import { html, render } from 'lit';
import type { Cluster } from '../../engine.js';
import type { Strings } from '../../i18n/index.js';
import { NO_FACTS } from '../../model/stage-facts.js';
import { childHost, type Panel, type PanelContext } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';
import { LegendView } from './legend.js';
import { Losses } from './losses.js';
import { RingView } from './ring.js';

/** The servers, their links and the messages in flight. */
export function mount(context: PanelContext<Strings>): Panel {
  const { store, t, root } = context;
  const ring = new RingView(childHost(context, 'ring-view'));
  const corner = childHost(context, 'stage-corner').root;
  const askWhy = () => dispatch(root, 'why', null);
  render(
    html`<details class="stage-legend"><summary>${t.legendTitle}</summary><div class="legend"></div></details>
      <button type="button" class="small ask-why" @click=${askWhy}>${t.stallTitle} <kbd>Y</kbd></button>`,
    corner,
  );
  const legend = new LegendView({ ...context, root: corner.querySelector('.legend') as HTMLElement });
  const losses = new Losses();
  // Finding quorums reads events, which is too slow for every frame.
  let facts = NO_FACTS;
  let factsOf: Cluster | null = null;

  const drawRing = (cluster: Cluster) => {
    const frame = cluster.frame();
    const { selection, picked, still, playing, quorums, compact } = store.state;
    if (!playing || cluster !== factsOf) facts = store.summary.facts;
    factsOf = cluster;
    ring.update({
      frame,
      selection,
      picked,
      still,
      playing,
      quorums,
      compact,
      facts,
      losses: losses.recent(cluster, frame),
    });
  };
  return {
    frame: drawRing,
    update(cluster) {
      facts = store.summary.facts;
      legend.update({ frame: cluster.frame(), quorums: facts.quorums, shown: store.state.quorums });
    },
    figure: () => ring.pose(),
    dispose: () => ring.dispose(),
  };
}
