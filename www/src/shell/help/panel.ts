import type { Mount } from '../../ui/panel.js';
import { HelpView } from './help.js';

export const mount: Mount = (context) => {
  const { store } = context;
  const view = new HelpView(context);
  return {
    update: () => view.update({ open: store.state.help, hasChangeKeys: store.surface.ownsPage }),
  };
};
