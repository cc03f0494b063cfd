import type { Strings } from '../../../i18n/index.js';
import { errorText, loadModule } from '../../../state/failure.js';
import { isFreePlay } from '../../../state/queries/free-play.js';
import type { PanelContext } from '../../../ui/panel.js';
import type { FoldingOf } from '../panel.js';

/** Downloads the folds with the first entry of free play. Until they arrive, the logs are unfolded. */
export function lazyFolding(context: PanelContext<Strings>): FoldingOf {
  let code: typeof import('./folding.js') | undefined;
  let download: Promise<void> | undefined;
  return (run, history) => {
    if (!download && isFreePlay(context) && run.frame().servers.some(({ lastIndex }) => lastIndex > 0))
      download = loadModule(import('./folding.js')).then(
        (loaded) => {
          code = loaded;
          context.invalidate();
        },
        (error) => context.store.say(errorText(error, context.t), true),
      );
    return code && new code.Folding(context, run, history);
  };
}
