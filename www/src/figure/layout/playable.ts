// The extra code that an element with `allow` downloads. The engine is loaded later.
//
// A poster remembers a tap without JavaScript: each server has a circle with `tabindex="-1"`, and a style shows its `:focus`.
// The element reads the tap from there, and carries it out when the run is shown.

import { textOf } from '../../shell/markup.js';
import type { LoadedCode, PanelLayout } from '../../shell/panel-layout.js';
import { ReaderMoves } from '../../store/live/reader-moves.js';
import type { Store } from '../../store/store.js';
import { mountPlayableRing } from '../../views/ring/playable-ring.js';
import { mountMoveCaption } from '../move-caption.js';
import { mountMoves } from '../moves.js';

/** Extends the loaded code, so that its figures offer the moves that the attribute `allow` names. */
export const withMoves = (loadedCode: LoadedCode): LoadedCode => ({
  ...loadedCode,
  look: (store, figure, root) => playableLook(loadedCode.look(store, figure, root), store, root.host),
});

function playableLook(look: PanelLayout, store: Store, element: Element): PanelLayout {
  const attribute = (name: string) => element.getAttribute(name);
  store.moves ??= new ReaderMoves(store, attribute, () => textOf(element));
  const { moves, t } = store;
  const { allowed } = moves;
  if (allowed.length === 0) return look;
  const takesTaps = allowed.includes('crash');
  return {
    ...look,
    visible: () => ['moves', ...look.visible()],
    serves: (run, name) => name === 'moves' || look.serves(run, name),
    // Without controls, a click on the views toggles playback. That stops with the first move, so that neither a move
    // nor a tap that misses a server toggles it.
    frame: (props) => look.frame({ ...props, dispatch: (command) => moves.count === 0 && props.dispatch(command) }),
    mount(name, context) {
      if (name === 'moves') return mountMoves({ ...context, t }, moves, allowed);
      if (name === 'caption') return mountMoveCaption({ ...context, t }, moves, takesTaps);
      return name === 'ring' && takesTaps ? mountPlayableRing({ ...context, t }, moves) : look.mount(name, context);
    },
  };
}
