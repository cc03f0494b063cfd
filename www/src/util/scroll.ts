/** Like `scrollIntoView({ block: 'nearest' })`, which would also scroll the page around an iframe. */
export function scrollWithinDocument(element: Element): void {
  for (let box = element.parentElement; box; box = box.parentElement) {
    const style = getComputedStyle(box);
    const edge = box === document.documentElement ? 0 : box.getBoundingClientRect().top + box.clientTop;
    const { top, bottom } = element.getBoundingClientRect();
    const toTop = top - edge - (Number.parseFloat(style.scrollPaddingTop) || 0);
    const toBottom = bottom - edge - box.clientHeight + (Number.parseFloat(style.scrollPaddingBottom) || 0);
    // With opposite signs, it is in view already, or fills the view.
    if (toTop * toBottom > 0) box.scrollTop += toTop > 0 ? Math.min(toTop, toBottom) : Math.max(toTop, toBottom);
  }
}
