import type { Strings } from '../../i18n/index.js';
import { childHost, type Panel, type PanelContext } from '../../ui/panel.js';
import { ClientView } from './client.js';
import { FaultsView } from './faults.js';

/** The actions above the stage. */
export function mount(context: PanelContext<Strings>): Panel {
  const { store } = context;
  const client = new ClientView(childHost(context, 'client'));
  const faults = new FaultsView(childHost(context, 'faults'));
  const update: Panel['update'] = (cluster) => {
    const frame = cluster.frame();
    const { clients, lastRequest } = store.summary;
    faults.update({ frame, selection: store.state.selection, picked: store.state.picked });
    client.update({ frame, known: clients, last: lastRequest });
  };
  return {
    update,
    commands: {
      write(_, cluster) {
        // The key also works in the Lab, where this panel is not drawn.
        update(cluster);
        client.write();
      },
    },
  };
}
