// The oldest browsers that the site and the elements run in.

/** CSS `round()` and popovers set the limits for Chrome and Firefox, and `light-dark()` the one for Safari. */
export const SUPPORTED_BROWSERS = { Chrome: '125', Firefox: '126', Safari: '17.5' };

/**
 * The same as Vite's `cssTarget`. For older targets `light-dark()` would become variables that only the site's own sheets set, and in
 * any other page the element would have no colours.
 */
export const CSS_TARGET = Object.entries(SUPPORTED_BROWSERS).map(([name, version]) => name.toLowerCase() + version);
