import { showsSiteSandbox } from '../../state/moves/stepping.js';
import type { Mount } from '../../ui/panel.js';
import { HelpView } from './help.js';

export const mount: Mount = (context) => {
  const view = new HelpView(context);
  return {
    update: () => view.update({ open: context.store.state.help, isSiteSandbox: showsSiteSandbox(context.store) }),
  };
};
