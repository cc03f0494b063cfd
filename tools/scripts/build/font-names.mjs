// Reads and changes the strings in a font's `name` table.

import { createRequire } from 'node:module';

const COPYRIGHT_ID = 0;
const RESERVED_NAME = 'Source';
/** It has the length of the reserved name, so that no offset in the table changes. */
const SUBSET_NAME = 'Rafter';

/**
 * The font as TrueType, without the name that Source Serif reserves. The Open Font License forbids that name in a modified version,
 * such as a subset. The copyright notice stays. The checksums are stale until the font is subset.
 *
 * @param {Buffer} font
 */
export async function withoutReservedName(font) {
  const sfnt = await decompress(font);
  for (const { id, text, bytes } of nameRecords(sfnt)) {
    if (id !== COPYRIGHT_ID) Buffer.from(text.replaceAll(RESERVED_NAME, SUBSET_NAME), 'utf16le').swap16().copy(bytes);
  }
  return sfnt;
}

/**
 * The font's copyright notice, and its other strings.
 *
 * @param {Buffer} font
 */
export async function readFontNames(font) {
  const records = nameRecords(await decompress(font));
  const copyright = records.find(({ id }) => id === COPYRIGHT_ID)?.text;
  if (!copyright) throw new Error('the font has no copyright notice');
  return { copyright, names: records.filter(({ id }) => id !== COPYRIGHT_ID).map(({ text }) => text) };
}

/**
 * The converter is loaded late, because the build scripts start before the packages are installed.
 *
 * @type {(font: Buffer) => Promise<Buffer>}
 */
const decompress = (font) => createRequire(import.meta.url)('fontverter').convert(font, 'sfnt');

/**
 * Each record's `bytes` are a view of the font, in UTF-16BE.
 *
 * @param {Buffer} sfnt
 */
function nameRecords(sfnt) {
  const directory = Array.from({ length: sfnt.readUInt16BE(4) }, (_, i) => sfnt.subarray(12 + 16 * i));
  const entry = directory.find((entry) => entry.toString('latin1', 0, 4) === 'name');
  if (!entry) throw new Error('the font has no name table');
  const table = sfnt.subarray(entry.readUInt32BE(8));
  const strings = table.subarray(table.readUInt16BE(4));
  return Array.from({ length: table.readUInt16BE(2) }, (_, i) => {
    const record = table.subarray(6 + 12 * i);
    const [id, length, offset] = [record.readUInt16BE(6), record.readUInt16BE(8), record.readUInt16BE(10)];
    const bytes = strings.subarray(offset, offset + length);
    return { id, bytes, text: Buffer.from(bytes).swap16().toString('utf16le') };
  });
}
