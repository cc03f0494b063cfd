// Reads a text from `src` or `load()` before its run is opened, because its option lines decide how that run is shown.

import { readText } from '../../engine/formats/decode.js';
import { isTextForm } from '../../scenario/text-form/detect.js';
import { peekResponse } from '../../util/prefetch.js';

/** The text, or the empty string for JSON, which has no option lines and no buttons. */
export const onlyTextForm = (text: string): string => (isTextForm(text) ? text : '');

/** The text of a file, or `undefined` if it cannot be read. The run loader gets the same response, and reports the failure. */
export async function peekText(src: string): Promise<string | undefined> {
  try {
    const response = await peekResponse(new URL(src, document.baseURI));
    return response.ok ? onlyTextForm(await readText(response)) : undefined;
  } catch {
    return undefined;
  }
}
