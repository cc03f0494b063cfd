// The figure's colours, without a browser to resolve them.

import { termTint } from '../../analysis/index.js';
import type { Colour, Palette } from '../../ui/graphics/palette.js';
import { COLOURS } from '../../ui/graphics/palette.js';
import tokens from '../../ui/tokens.css?raw';

/** The value of a token: `light-dark(…)`. */
export const tokenOf = (colour: string): string | undefined =>
  new RegExp(`--raft-${colour}: (light-dark\\(.*\\));`).exec(tokens)?.[1];

const lightOf = (colour: Colour): string => /#\w+/.exec(tokenOf(colour) ?? '')?.[0] ?? 'none';

/**
 * A poster is drawn in the light colours, which need no style sheet. The sheet then tells the tokens apart by these values, so
 * the second white is spelt differently.
 */
export const LIGHT = {
  ...Object.fromEntries(COLOURS.map((colour) => [colour, lightOf(colour)])),
  'on-role': '#fff',
} as Palette;

export const tintOf = (term: number): { fill: string; stroke: string } => ({
  fill: LIGHT[termTint(term)],
  stroke: LIGHT[`${termTint(term)}-edge`],
});
