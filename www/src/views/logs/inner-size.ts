/** The size of an element without its padding, in whole pixels. It is 0 while the element is not displayed. */
export function innerSize(element: HTMLElement): { width: number; height: number } {
  const { paddingLeft, paddingRight, paddingTop, paddingBottom } = getComputedStyle(element);
  const inner = (size: number, ...sides: string[]) =>
    Math.max(0, Math.floor(sides.reduce((rest, side) => rest - (Number.parseFloat(side) || 0), size)));
  return {
    width: inner(element.clientWidth, paddingLeft, paddingRight),
    height: inner(element.clientHeight, paddingTop, paddingBottom),
  };
}
