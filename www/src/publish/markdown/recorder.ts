// Runs the text of a fenced block in Node, for the Markdown plugins and the commands `bake`, `record` and `compile`.
//
// The Markdown plugins are synchronous, so they record a figure in a worker thread and wait.

import { failureOf } from '../../engine/error.js';
import { withLineEndAdvice } from '../../scenario/text-form/advice/line-ends.js';
import { optionsIn } from '../../scenario/text-form/options.js';
import { withoutButtons } from '../../scenario/text-form/parser/buttons.js';
import { checkLength, parse } from '../../scenario/text-form/parser/parse.js';
import { checker } from '../../store/queries/consistency-check.js';
import { confirmClaims, isTextFormInPlace, openSource, refuseLargeJson } from '../../store/sources/source.js';
import { type RecordFigureOptions, recordFigure, toDataUrl } from '../record-figure.js';
import type { Attributes } from './markup.js';
import { checkOptions, inOptionLine } from './options.js';
import { inFile } from './place.js';
import { progressLines } from './progress.js';
import { shownText } from './shown-text.js';

export { decodeText } from '../../engine/formats/decode.js';
export { nearestName } from '../../engine/spelling.js';
export { markup } from './markup.js';
export { refuseOtherBranches } from './shown-text.js';
export { figureWarnings, warningsIn } from './warnings.js';

/**
 * The attributes of the text's figure, and the recording that they hold. Publish their `source` in place of `text`, which may hold
 * more. `onProgress` gets some lines if the run is long.
 */
export function record(
  text: string,
  onProgress: (line: string) => void = () => {},
): Promise<{ attributes: Attributes; recording: string }> {
  return withOptions(text, async (options) => {
    // With `start`, the author has chosen the first picture.
    const rest = 'start' in options ? {} : { rest: '' };
    const attributes = { show: 'ring logs caption', ...rest, ...options, source: await shownText(text) };
    const recording = await recordFigure(attributes, { allEvents: false, onProgress: progressLines(onProgress) });
    return { attributes: { ...attributes, recorded: await toDataUrl(recording) }, recording };
  });
}

/** The recording of an element with these attributes. A mistake in an option line of its `source` names that line. */
export const recordElement = (attributes: Attributes, options: RecordFigureOptions): Promise<string> =>
  withOptions(attributes.source ?? '', () => recordFigure(attributes, options));

/** The scenario that the text describes. Its buttons are read, and then left out. */
export function compile(text: string): Promise<object> {
  return withOptions(text, async () => {
    const isTextForm = isTextFormInPlace(text);
    if (isTextForm) parse(text);
    const run = await openSource({ script: isTextForm ? withoutButtons(text).text : text });
    const scenario = run.experiment;
    run.dispose();
    await confirmClaims(run, checker);
    return scenario;
  });
}

/** An error's message, after the file and the line. */
export const messageOf = (error: unknown, file: string): string => inFile(failureOf(error), file).message;

/** Throws what the parser would, before anything reads each line of a huge text. */
export function refuseLongText(text: string): void {
  if (isTextFormInPlace(text)) checkLength(text);
  else refuseLargeJson(text);
}

async function withOptions<T>(text: string, use: (options: Attributes) => Promise<T>): Promise<T> {
  refuseLongText(text);
  try {
    const options = optionsIn(text);
    const result = await use(options);
    // The parser knows better what is wrong with a line such as `height`.
    checkOptions(options);
    return result;
  } catch (error) {
    throw withLineEndAdvice(inOptionLine(error, text), text);
  }
}
