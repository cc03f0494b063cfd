// Decodes the files that users bring, in the page and on the command line.

import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';
import { engineError } from '../reasons.js';

/** Decodes UTF-8, or the encoding of a byte order mark, which is dropped. Anything else is refused as `notText`. */
export function decodeText(bytes: Uint8Array): string {
  const decoder = new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true });
  let text: string;
  try {
    text = decoder.decode(bytes);
  } catch {
    throw engineError('notText', {});
  }
  // UTF-16 without a byte order mark, and some binary files, are valid UTF-8.
  if (text.includes('\0')) throw engineError('notText', {});
  return text;
}

/** As `decodeText`, with U+FFFD for bytes that are not text. It serves only to find out what kind of file they are. */
export const decodeLoosely = (bytes: Uint8Array): string =>
  new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8').decode(bytes);

/** The text of a file or a download. */
export const readText = async (file: Blob | Response): Promise<string> =>
  decodeText(new Uint8Array(await file.arrayBuffer()));
