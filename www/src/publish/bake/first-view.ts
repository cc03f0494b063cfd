// What a page shows of a baked figure before any script has run. It works in Node and in a page.

import { buttonsIn, changeMembership } from '../../model/text-form/parser/button-line.js';
import type { Language } from '../../util/language.js';
import type { Attributes } from '../markdown/markup.js';
import { runsIn } from '../picture/picture-input.js';
import { posterOf } from '../poster/poster.js';
import { hasDrawing, optionsOf } from './needs.js';
import type { Part } from './site.js';
import { SIZE, sizeOf } from './size.js';

/** The poster's HTML, and the attribute that reserves its height unless the author has set one. */
export function firstViewOf(
  recording: string,
  attributes: Attributes,
  parts: Part[],
  language: Language,
): { size: Attributes; poster: string } {
  const { source = '', highlight = '' } = attributes;
  const figure = optionsOf(attributes);
  const buttons = buttonsIn(source);
  const { size, heights } = sizeOf(runsIn(recording), figure, highlight, hasDrawing(parts), language, buttons);
  return {
    size: 'height' in attributes ? {} : { [SIZE]: size },
    poster: posterOf(runsIn(recording), figure, highlight, language, heights, changeMembership(buttons)),
  };
}
