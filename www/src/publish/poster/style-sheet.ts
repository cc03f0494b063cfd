// The style sheet of a baked site.

import page from '../../element/page.css?raw';
import size from '../../element/size.css?raw';
import { COLOURS } from '../../ui/graphics/palette.js';
import { SIZE, sizeRules } from '../bake/size.js';
import type { Attributes } from '../markdown/markup.js';
import { LIGHT, tokenOf } from './colours.js';
import poster from './poster.css?raw';
import sequence from './poster-sequence.css?raw';
import taps from './taps.css?raw';

/**
 * Gives each baked figure its final height before the script has run, and its poster the page's colours. A rule for each
 * `height` needs no inline style, which a Content-Security-Policy may forbid.
 */
export function styleSheet(figures: { attributes: Attributes; html: string }[]): string {
  const [hostRules = ''] = size.split('\n.poster');
  const sizes = hostRules.replace(/:host\(\s*([^{]*)\)/g, 'raft-playground:where([baked]:not(:defined))$1');
  const heightRules = [...new Set(figures.map(({ attributes }) => attributes.height ?? ''))]
    .filter((height) => /^[\w.]+$/.test(height) && Number.parseFloat(height) > 0)
    .map((height) => `raft-playground[baked][height="${height}"] { --raft-height: ${Number.parseFloat(height)}px }`);
  const colours = ['fill', 'stroke'].flatMap((paint) =>
    COLOURS.flatMap((colour) => {
      const attribute = `${paint}="${LIGHT[colour]}"`;
      const isUsed = figures.some(({ html }) => html.includes(attribute));
      // Dark Reader sets this property on each shape, and makes small ones as light as the text on them.
      const darkReader = `--darkreader-inline-${paint}:var(--_${colour})!important`;
      return isUsed ? `.raft-poster [${attribute}] { ${paint}: var(--raft-${colour}); ${darkReader} }` : [];
    }),
  );
  const prose = page.slice(page.indexOf('/* Prose'));
  const fitted = sizeRules(figures.flatMap(({ attributes }) => attributes[SIZE] ?? []));
  const has = (markup: string) => figures.some(({ html }) => html.includes(markup));
  const layout = poster + (has('"raft-sequence"') ? sequence : '') + (has(' data-tap="') ? inAscii(taps) : '');
  const painted = withDefaults([layout, '@supports (color: light-dark(red, red)) {', ...colours, '}'].join('\n'));
  return [sizes, ...heightRules, ...fitted, painted, prose]
    .join('\n')
    .replace(/\/\*.*?\*\//gs, '')
    .replace(/\s+/g, ' ')
    .replace(/ ?([{};]) ?/g, '$1');
}

/** A browser reads a style sheet in the encoding of its page, unless the host names one. */
const inAscii = (css: string): string =>
  css.replace(/[^\0-\x7f]/g, (letter) => `\\${letter.charCodeAt(0).toString(16).padStart(6, '0')}`);

/** The tokens are defined only once the figure has loaded, or if the page overrides them. This adds defaults for those in use. */
function withDefaults(rules: string): string {
  const used = new Map<string, string>();
  const rewritten = rules.replace(/var\(--raft-([\w-]+)\)/g, (whole, name: string) => {
    const token = tokenOf(name);
    if (token) used.set(name, token);
    return token ? `var(--raft-${name},var(--_${name}))` : whole;
  });
  const defaults = (colourOf: (token: string) => string) =>
    `.raft-poster { ${[...used].map(([name, token]) => `--_${name}:${colourOf(token)}`).join(';')} }`;
  return `${rewritten} ${defaults(String)} @supports (color: rgb(from currentColor r g b)) { ${defaults(byTextColour)} }`;
}

/** Turns `light-dark(…)` into a colour that `--dark` of poster.css chooses. Many dark themes set no `color-scheme`. */
function byTextColour(token: string): string {
  const [light = [], dark = []] = (token.match(/(?<=#)\w{6}/g) ?? []).map((hex) =>
    [0, 2, 4].map((at) => Number.parseInt(hex.slice(at, at + 2), 16)),
  );
  const channels = light.map((value, at) => `calc(${value} - ${value - (dark[at] ?? value)}*var(--dark))`);
  return `rgb(from currentColor ${channels.join(' ')}/1)`;
}
