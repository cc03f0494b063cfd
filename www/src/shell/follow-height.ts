/** The shell has each of these classes while the element is lower than so many pixels. */
const CLASSES = { 'height-s': 432, 'height-m': 512, 'height-l': 673 };

/**
 * Tells the styles how tall the element is. A container query on the height would need size containment, which collapses
 * an element with `height: auto`.
 */
export function followHeight(container: HTMLElement): void {
  const { host } = container.getRootNode() as ShadowRoot;
  const measure = () => {
    if (!container.parentNode) return observer.disconnect();
    const height = host.clientHeight;
    if (height === 0) return;
    for (const [name, limit] of Object.entries(CLASSES)) container.classList.toggle(name, height < limit);
    container.style.setProperty('--_element-height', `${height}px`);
  };
  // With `height: auto` the classes resize the element, which is an error inside the observer's callback.
  const observer = new ResizeObserver(() => requestAnimationFrame(measure));
  observer.observe(container);
  measure();
}
