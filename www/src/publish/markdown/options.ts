// Mistakes in the option lines of a text.

import { failureOf } from '../../engine/error.js';
import { nearestName } from '../../engine/spelling.js';
import { KEYWORD_ATTRIBUTES } from '../../scenario/presentation/attribute-values.js';
import { optionsIn } from '../../scenario/text-form/options.js';
import { inLine } from '../../scenario/text-form/parser/line.js';
import { textError } from '../../scenario/text-form/reasons.js';
import { isKeyword, KEYWORDS } from '../../shell/keywords.js';
import type { Attributes } from './markup.js';

const NUMBERS = { height: '300', speed: '0.1' };

/** The options that can cause an error, by its reason. */
const CAUSES: Record<string, string[]> = {
  noSuchView: ['show'],
  noSuchViewAmong: ['show'],
  noSuchMoment: ['start', 'end', 'rest'],
  endBeforeStart: ['end'],
  noSuchScenario: ['scenario'],
  otherElement: ['scenario'],
  unknownVariant: ['variant'],
  noVariants: ['variant'],
  nothingToCompare: ['compare'],
};

/** Throws for a value that the element would silently take for another. */
export function checkOptions(options: Attributes): void {
  const refuse = (option: string, word: string, valid: readonly string[]) =>
    textError(
      'unexpectedWord',
      { word, example: `${option} ${valid[0]}`, suggestion: nearestName(word, valid) },
      { option },
    );
  for (const option of KEYWORD_ATTRIBUTES) {
    const word = options[option];
    if (word !== undefined && !isKeyword(option, word)) throw refuse(option, word, KEYWORDS[option]);
  }
  for (const [option, example] of Object.entries(NUMBERS)) {
    const word = options[option];
    if (word !== undefined && !(Number(word) > 0)) throw refuse(option, word, [example]);
  }
}

/** The element reports a bad option as an attribute, without a line. This adds the line that set it. */
export function inOptionLine(error: unknown, text: string): unknown {
  const failure = failureOf(error);
  const { option, name } = Object(failure.details);
  const suspects: string[] = option ? [option] : (CAUSES[failure.reason ?? ''] ?? []);
  const options = optionsIn(text);
  const cause = suspects.find((one) => one in options && (suspects.length === 1 || options[one] === name));
  const index = text.split(/\r\n?|\n/).findLastIndex((line) => cause !== undefined && cause in optionsIn(line));
  return index < 0 ? error : inLine(index + 1, failure);
}
