// The error and the warnings of a figure, with their lines.

import { failureOf } from '../../../src/engine/error.js';
import { type Language, loadStrings } from '../../../src/i18n/index.js';
import { checkOptions, inOptionLine } from '../../../src/publish/markdown/options.js';
import { warningFailure, withoutLine } from '../../../src/publish/markdown/place.js';
import { figureWarnings } from '../../../src/publish/markdown/warnings.js';
import { optionsIn } from '../../../src/scenario/text-form/options.js';
import type { Figure } from '../../embed/figure.js';

export interface Problem {
  severity: 'error' | 'warning';
  /** Counted from 1. It is 0 for a problem of the whole figure. */
  line: number;
  /** It begins with its line, if it has one. */
  message: string;
  /** The message without its line. */
  text: string;
}

/** `error` is what the figure reported, or `null`. */
export async function problemsOf(figure: Figure | null, error: unknown, language: Language): Promise<Problem[]> {
  const { attributes, script: source } = figure ?? {};
  const t = await loadStrings(language).catch(() => null);
  const problem = (severity: Problem['severity'], cause: unknown): Problem => {
    const failure = failureOf(Object(failureOf(cause).details).line ? cause : inOptionLine(cause, source ?? ''));
    const [message = '', text = ''] = [failure, withoutLine(failure)].map((one) => t?.error(one) ?? one.message);
    return { severity, line: Object(failure.details).line ?? 0, message, text };
  };
  const found = await figureWarnings({ ...attributes, source }, { runs: error === null });
  const warnings = found.map((message) => problem('warning', warningFailure(message)));
  if (error !== null) return [problem('error', error), ...warnings];
  try {
    checkOptions(optionsIn(source ?? ''));
    return warnings;
  } catch (ignoredValue) {
    // The figure runs with the option's default.
    return [problem('warning', ignoredValue), ...warnings];
  }
}
