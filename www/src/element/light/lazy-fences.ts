// A site without the engine does not look for blocks, unless it calls `renderFences`. So the light script loads that code on demand.

import type * as Fences from '../fences.js';

let fences: typeof Fences | undefined;

export const isHiddenFence: typeof Fences.isHiddenFence = (element) => fences?.isHiddenFence(element) ?? false;

export const followFences: typeof Fences.followFences = async (root) => {
  fences ??= await import('../fences.js');
  fences.followFences(root);
};
