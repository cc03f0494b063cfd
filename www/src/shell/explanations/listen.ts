import type { Store } from '../../store/store.js';
import type { Tooltip } from './tooltip.js';

/** Passes the pointer events of a figure's run to its tooltip, which is downloaded when the pointer first reaches something to explain. */
export function explainOnPointing(root: HTMLElement, store: Store): void {
  let tooltip: Promise<Tooltip | undefined> | undefined;
  const forward = (event: PointerEvent) => {
    const target = event.target as Element;
    const isMove = event.pointerType === 'touch' && target.closest('.takes-taps [data-server]');
    if (!tooltip && !isMove && target.closest('[data-server], [data-message], [data-at]'))
      tooltip = import('./tooltip.js').then(
        ({ Tooltip }) => new Tooltip(root, store),
        // The figure works without explanations.
        () => undefined,
      );
    void tooltip?.then((loaded) => loaded?.handle(event, target));
  };
  for (const type of ['pointermove', 'pointerup', 'pointerleave'] as const) root.addEventListener(type, forward);
}
