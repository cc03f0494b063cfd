// Reads a file that the user has chosen or dropped.

import { RaftError } from '../../engine/error.js';
import { readText } from '../../engine/formats/decode.js';
import type { PanelStrings } from '../../i18n/index.js';
import { errorText } from '../failure.js';

/** The text of a file of at most `maxBytes`. Its errors have a message for the user. */
export async function readChosenFile(file: File, maxBytes: number, t: PanelStrings): Promise<string> {
  const { name, size } = file;
  if (size > maxBytes) throw new Error(t.share.tooLarge(name, size, maxBytes));
  return readText(file).catch((error) => {
    throw new Error(error instanceof RaftError ? t.share.refused(name, errorText(error, t)) : t.share.unreadable(name));
  });
}
