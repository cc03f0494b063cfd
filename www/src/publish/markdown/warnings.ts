// The warnings of a figure, for the Embed page, the commands and the Markdown plugins.

import { ignoredByViews } from '../../scenario/text-form/advice/views.js';
import { optionsIn } from '../../scenario/text-form/options.js';
import { withoutButtons } from '../../scenario/text-form/parser/buttons.js';
import { parse } from '../../scenario/text-form/parser/parse.js';
import type { Script } from '../../scenario/text-form/script.js';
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
  /** The views of a figure that names none. */
  defaultViews?: string;
}

/** Each begins with its line, as an error does, unless it is about an attribute. It never rejects. */
export async function figureWarnings(
  attributes: FigureAttributes,
  { srcText, hasButtons = true, runs = true, defaultViews = 'ring caption' }: WarningOptions = {},
): Promise<string[]> {
  const written = srcText ?? attributes.source ?? '';
  const { text, warnings } = hasButtons ? { text: written, warnings: [] } : withoutButtons(written);
  const script = scriptOf(text, attributes.allow);
  const given = text === written || srcText !== undefined ? attributes : { ...attributes, source: text };
  // Whoever runs the figure reports its error.
  const found = runs ? await runWarnings(given, srcText, script).catch(() => []) : [];
  const ofText = script ? [...(script.warnings ?? []), ...warnings] : [];
  // The parser knows only the views that the text names.
  const own = optionsIn(written);
  const options = { show: attributes.show ?? own.show ?? defaultViews, hide: attributes.hide ?? own.hide };
  const ofViews = ignoredByViews(text, script?.statements ?? [], script?.settings.names ?? [], options);
  return [...ofText, ...ofViews.filter((one) => !ofText.includes(one)), ...found];
}

/** The warnings of a text, each in the form `post.md:12: warning: …`. Without a file, the place is `line 12`. */
export async function warningsIn(text: string, file: string | undefined, hasButtons = true): Promise<string[]> {
  const warnings = await figureWarnings({ source: text }, { hasButtons, defaultViews: 'ring logs caption' });
  return warnings.map((one) => inFile({ code: '', message: one.replace(': ', ': warning: ') }, file).message);
}

function scriptOf(text: string, allow: string | undefined): Script | undefined {
  try {
    return parse(text, allow);
  } catch {
    // It is JSON or a link.
    return undefined;
  }
}
