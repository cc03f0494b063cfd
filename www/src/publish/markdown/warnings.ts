// The warnings of a figure, for the Embed page, the commands and the Markdown plugins.

import { openQuotes } from '../../model/text-form/advice/open-quotes.js';
import { withoutButtons } from '../../model/text-form/parser/buttons.js';
import { ignoredAllow } from '../../model/text-form/parser/option-lines.js';
import { parse } from '../../model/text-form/parser/parse.js';
import type { Script } from '../../model/text-form/script.js';
import type { FigureAttributes } from '../record-figure.js';
import { inFile } from './place.js';
import { runWarnings } from './run-warnings.js';

export interface WarningOptions {
  /** The text of the file that the attribute `src` names. */
  srcText?: string | undefined;
  /** `false`: the text is not for a figure. */
  hasButtons?: boolean;
  /** `false` leaves out what only a run can find, for a figure that has failed. */
  runs?: boolean;
}

/** Each begins with its line, as an error does, unless it is about an attribute. It never rejects. */
export async function figureWarnings(
  attributes: FigureAttributes,
  { srcText, hasButtons = srcText === undefined, runs = true }: WarningOptions = {},
): Promise<string[]> {
  const written = srcText ?? attributes.source ?? '';
  const { text, warnings } = hasButtons ? { text: written, warnings: [] } : withoutButtons(written);
  const script = scriptOf(text);
  const unread = srcText !== undefined && attributes.allow === undefined ? ignoredAllow(text) : [];
  const given = text === written || srcText !== undefined ? attributes : { ...attributes, source: text };
  // Whoever runs the figure reports its error.
  const found = runs ? await runWarnings(given, srcText, script).catch(() => []) : [];
  return [...(script ? [...(script.warnings ?? []), ...openQuotes(text), ...warnings, ...unread] : []), ...found];
}

/** The warnings of a text, each in the form `post.md:12: warning: …`. Without a file, the place is `line 12`. */
export async function warningsIn(text: string, file: string | undefined, hasButtons = true): Promise<string[]> {
  const warnings = await figureWarnings({ source: text }, { hasButtons });
  return warnings.map((one) => inFile({ code: '', message: one.replace(': ', ': warning: ') }, file).message);
}

function scriptOf(text: string): Script | undefined {
  try {
    return parse(text);
  } catch {
    // It is JSON or a link.
    return undefined;
  }
}
