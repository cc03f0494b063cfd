/** From this width on, a view has the drawing beside it. A narrower one has it below, if that fits. */
const WIDE = 560;
/** A view that is narrower than this never has the drawing beside it. */
const NARROW = 400;
/** The classes of drawings.css. `tight` drops what is only ornament. */
const CLASSES = ['large', 'below', 'tight'];
const ZOOMS = [0.92, 0.85, 0.78, 0.7, 0.62, 0.55];

/** The layouts to try, the best first. The last one stays if none fits. */
function layoutsFor(widthPx: number): string[] {
  if (widthPx >= WIDE) return ['large', '', 'tight'];
  return ['below', 'below tight', ...(widthPx >= NARROW ? ['', 'tight'] : []), 'below tight'];
}

/** Lays out the drawing in `slot` within the view that it shares. One that fits in no way shrinks if it may, or else scrolls. */
export function fitDrawing(slot: HTMLElement, mayShrink: boolean): void {
  const view = slot.parentElement;
  const card = slot.firstElementChild;
  const content = card?.firstElementChild;
  if (!view || !card || !(content instanceof HTMLElement)) return;
  const fits = () => card.scrollWidth <= card.clientWidth && card.scrollHeight <= card.clientHeight;
  content.style.zoom = '';
  for (const layout of layoutsFor(view.clientWidth)) {
    for (const name of CLASSES) slot.classList.toggle(name, layout.includes(name));
    if (fits()) return;
  }
  if (!mayShrink) return;
  for (const zoom of ZOOMS) {
    content.style.zoom = String(zoom);
    if (fits()) return;
  }
}
