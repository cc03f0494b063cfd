/**
 * Whether the engine can be downloaded. If `raft-playground bake` did not copy the engine to a site, it marks the
 * site's pages with this `meta` element.
 */
export const hasEngine = (): boolean =>
  !globalThis.document?.querySelector('meta[name=raft-playground-engine][content=none]');
