// The looks of a poster's ring, read from the figure's style sheet, so that the two cannot differ.

import type { PathMark, TextMark } from '../../../ui/graphics/marks.js';
import sheet from '../../../views/ring/ring.css?raw';
import { LIGHT } from '../colours.js';

/** A selector as ring.css writes it, or `false` if its rule does not apply. */
export type Selector = string | false;

type Declarations = Partial<Record<string, string>>;

const COMMENTS_AND_MEDIA = /\/\*.*?\*\/|^@media.*?^\}/gms;
/** A comma in brackets, as in `:is(.a, .b)`, ends no selector. */
const BETWEEN_SELECTORS = /,(?![^(]*\))/;
const TINT = /^color-mix\(in srgb, (\S+) (\d+)%, \S+\)$/;
/** A poster's colours are told apart by their light values, which these two share. */
const TOKENS: Partial<Record<string, string>> = { ...LIGHT, raised: LIGHT.surface };

const RULES = new Map<string, Declarations>();
for (const [, selectors = '', body = ''] of sheet.replace(COMMENTS_AND_MEDIA, '').matchAll(/([^{}]+)\{([^}]*)\}/g)) {
  const declarations = Object.fromEntries([...body.matchAll(/([\w-]+): ([^;]+);/g)].map(([, ...pair]) => pair));
  for (const selector of selectors.split(BETWEEN_SELECTORS).map((one) => one.trim()))
    RULES.set(selector, { ...RULES.get(selector), ...declarations });
}

/** The paint of a path. Later rules override earlier ones. A mixed fill is translucent, and needs the surface below it. */
export function look(...selectors: Selector[]): Partial<PathMark> {
  const value = cascade(selectors);
  const fill = value('fill');
  const [, tint, percent] = TINT.exec(fill ?? '') ?? [];
  const dash = value('stroke-dasharray') ?? 'none';
  return {
    fill: colourOf(tint ?? fill),
    fillOpacity: tint ? Number(percent) / 100 : Number(value('fill-opacity') ?? 1),
    stroke: colourOf(value('stroke')),
    strokeWidth: Number.parseFloat(value('stroke-width') ?? '1'),
    strokeOpacity: Number(value('stroke-opacity') ?? 1),
    dash: dash === 'none' ? [] : dash.split(' ').map(Number),
    cap: value('stroke-linecap') === 'round' ? 'round' : 'butt',
  };
}

/** The same for a text, without its outline: a poster clears the room below its texts instead. */
export function textLook(...selectors: Selector[]): Partial<TextMark> {
  const value = cascade(selectors);
  const [size, weight] = [value('font-size'), value('font-weight')];
  return { fill: colourOf(value('fill')), ...(size && { size: Number.parseFloat(size) }), ...(weight && { weight }) };
}

/** Reads the properties of an element that has these rules. It throws if the sheet lacks one. */
function cascade(selectors: Selector[]): (property: string) => string | undefined {
  const all: Declarations = {};
  for (const selector of ['.ring-view', ...selectors.filter((one) => one !== false)]) {
    const rule = RULES.get(selector);
    if (!rule) throw new Error(`ring.css has no rule for ${selector}`);
    Object.assign(all, rule);
  }
  const value = (property: string): string | undefined =>
    all[property]?.replace(/var\((--[\w-]+)\)/g, (_, name: string) => value(name) ?? tokenOf(name));
  return value;
}

function tokenOf(name: string): string {
  const colour = TOKENS[name.replace('--raft-', '')];
  if (!colour) throw new Error(`a poster has no colour for ${name} of ring.css`);
  return colour;
}

const colourOf = (value = 'none'): string | null => (value === 'none' || value === 'transparent' ? null : value);
