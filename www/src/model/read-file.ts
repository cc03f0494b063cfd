// Reads the text of a file that must not be compressed.

import { compressionOf, decodeText } from '../util/decode.js';
import { pageError } from './reasons.js';

/** Like `decodeText`, but it refuses a compressed file. */
export function decodeFile(bytes: Uint8Array): string {
  const format = compressionOf(bytes);
  if (format) throw pageError('compressedFile', { format });
  return decodeText(bytes);
}
