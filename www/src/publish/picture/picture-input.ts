// Reads the attributes and the recording of a figure outside an element. It works in Node and in a page.

import { RecordedRun } from '../../scenario/recorded/recorded-run.js';
import { languageOfCaptions } from '../../scenario/text-form/caption-language.js';
import { optionsIn } from '../../scenario/text-form/options.js';
import type { Attributes as AttributeReader } from '../../shell/markup.js';
import { type Language, languageIn } from '../../util/language.js';
import type { Attributes } from '../markdown/markup.js';

/** What the user has chosen. It wins over attributes and option lines. */
export interface Appearance {
  lang?: string | undefined;
  theme?: string | undefined;
}

/** Adds the option lines of `source` and the defaults. The figure is always run, even if it names a recording. */
export function pictureAttributes(given: Attributes, { lang, theme }: Appearance): Attributes & { lang: Language } {
  const text = given.source ?? '';
  const { recorded: _, ...options } = { ...optionsIn(text), ...given };
  return {
    show: 'ring logs caption',
    ...options,
    ...(theme && { theme }),
    lang: languageIn(lang ?? options.lang ?? languageOfCaptions(text)),
  };
}

/** Attributes in the form in which the element's own code reads them. */
export const asElement = (attributes: Attributes): AttributeReader => ({
  getAttribute: (name) => attributes[name] ?? null,
  hasAttribute: (name) => name in attributes,
  querySelector: () => null,
});

/** The runs of a recording: one, or two for a figure that compares. */
export function runsIn(recording: string): [RecordedRun, ...RecordedRun[]] {
  const run = RecordedRun.parse(recording);
  const other = run.figure?.withoutRule;
  return other ? [run, RecordedRun.parse(JSON.stringify(other))] : [run];
}
