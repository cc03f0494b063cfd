// Decodes the files that users bring, in the page and on the command line.

const NON_ASCII = /[^\0-\x7f]+/g;
/** The first bytes of a compressed file, by its format. `raft-sim/src/cli/input.rs` has the same list. */
const COMPRESSED = {
  gzip: ['\x1f\x8b'],
  zip: ['PK\x03\x04'],
  zstd: ['\x28\xb5\x2f\xfd'],
  xz: ['\xfd7zXZ'],
  bzip2: [...'123456789'].map((level) => `BZh${level}1AY&SY`),
};

/** The format in which a file is compressed, if it is. */
export function compressionOf(bytes: Uint8Array): string | undefined {
  const isStart = (start: string): boolean => [...start].every((byte, at) => bytes[at] === byte.charCodeAt(0));
  return Object.entries(COMPRESSED).find(([, starts]) => starts.some(isStart))?.[0];
}

/** The text of a file or a download. */
export const readText = async (file: Blob | Response): Promise<string> =>
  decodeText(new Uint8Array(await file.arrayBuffer()));

/**
 * Decodes UTF-8, UTF-16, GBK or Windows-1252, without a byte order mark in the result. It tries the last two instead of writing
 * replacement characters, which would make different values equal.
 */
export function decodeText(bytes: Uint8Array): string {
  const utf16 = utf16Of(bytes);
  if (utf16) return new TextDecoder(utf16).decode(bytes);
  const utf8 = strictly('utf-8', bytes);
  if (utf8 !== undefined) return utf8;
  // Text in another encoding is rarely valid as UTF-8 for long, so this is UTF-8 with a damaged character.
  const damaged = new TextDecoder().decode(bytes);
  if (/[\u0800-\ufffc]{4}/.test(damaged)) return damaged;
  const chinese = strictly('gb18030', bytes);
  if (chinese !== undefined && !isWestern(chinese, bytes)) return chinese;
  // Some versions of Node decode this as ISO 8859-1 unless it is streamed.
  return new TextDecoder('windows-1252').decode(bytes, { stream: true });
}

/** The byte order, if a file is UTF-16. Without a byte order mark, the first two characters are taken to be ASCII. */
export function utf16Of([a, b, c, d]: Uint8Array): string | undefined {
  if ((a === 0xff && b === 0xfe) || (a && c && b === 0 && d === 0)) return 'utf-16le';
  if ((a === 0xfe && b === 0xff) || (b && d && a === 0 && c === 0)) return 'utf-16be';
  return undefined;
}

function strictly(encoding: string, bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** An accented letter and the ASCII letter after it are valid GBK too. Read that way, `élu` has a Chinese character inside a word. */
function isWestern(chinese: string, bytes: Uint8Array): boolean {
  const runs = [...chinese.matchAll(NON_ASCII)];
  const isInWord = ({ 0: run, index }: RegExpExecArray) =>
    /[a-z]/i.test(chinese.charAt(index - 1) + chinese.charAt(index + run.length));
  const highBytes = bytes.reduce((count, byte) => count + (byte >> 7), 0);
  return runs.every(isInWord) && highBytes < 2 * runs.reduce((count, [run]) => count + run.length, 0);
}
