import { withoutButtons } from '../text-form/buttons.js';
import { parse } from '../text-form/parse.js';
import { inFile } from './place.js';

/** The warnings of a text, each in the form `post.md:12: warning: …`. Without a file, the place is `line 12`. */
export function warningsIn(text: string, file: string | undefined, hasButtons = true): string[] {
  let warnings: string[];
  try {
    const read = hasButtons ? { text, warnings: [] } : withoutButtons(text);
    warnings = [...(parse(read.text).warnings ?? []), ...read.warnings];
  } catch {
    // It is JSON or a link.
    return [];
  }
  return warnings.map((one) => inFile({ code: '', message: one.replace(': ', ': warning: ') }, file).message);
}
