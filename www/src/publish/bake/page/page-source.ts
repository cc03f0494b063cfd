// The bytes of a page: they are decoded for the parser, and spliced without being encoded again.

// Node's own decoder departs from the Encoding Standard, which browsers follow, in GBK, Big5, EUC-KR and others.
import { legacyHookDecode } from '@exodus/bytes/encoding.js';
import sniffEncoding from 'html-encoding-sniffer';

/** Replaces a range of the decoded text. Both ends are at the start of the text, before a `<` or after a `>`. */
export interface Edit {
  start: number;
  end: number;
  html: string;
}

export interface PageSource {
  bytes: Uint8Array;
  /** Without the byte order mark. */
  text: string;
  /** Undefined if the page does not say. */
  encoding: string | undefined;
}

const UTF8_MARK = Buffer.from('\ufeff');
const isBracket = (code: number | undefined): boolean => code === 0x3c || code === 0x3e;

/** Decodes a page by its byte order mark or its `meta`, as a browser would, and otherwise as UTF-8. */
export function readPage(bytes: Uint8Array): PageSource {
  const encoding = sniffEncoding(bytes, { defaultEncoding: '' }).toLowerCase() || undefined;
  return { bytes, text: legacyHookDecode(bytes, encoding), encoding };
}

/**
 * Whether a place in the text can be found in the bytes. In nearly all encodings besides UTF-16, the bytes of `<` and `>` are
 * part of no other character, so the n-th bracket of the text is the n-th of the bytes.
 */
export function canSplice({ bytes, text, encoding = '' }: PageSource): boolean {
  if (encoding.startsWith('utf-16')) return true;
  return encoding !== 'iso-2022-jp' && bracketsIn(bytes).length === bracketsIn(codesOf(text)).length;
}

/** The page with these edits, which must not overlap. All other bytes stay. */
export function splice(source: PageSource, edits: readonly Edit[]): Buffer {
  const byteAt = byteOffsets(source);
  const pieces: Uint8Array[] = [];
  let done = 0;
  for (const { start, end, html } of inOrder(edits)) {
    if (byteAt(start) < done) throw new Error('two figures overlap, because their tags are not nested properly');
    pieces.push(source.bytes.subarray(done, byteAt(start)), encode(html, source.encoding));
    done = byteAt(end);
  }
  return Buffer.concat([...pieces, source.bytes.subarray(done)]);
}

/** The text of the page that `splice` returns. */
export function spliceText({ text }: PageSource, edits: readonly Edit[]): string {
  const sorted = inOrder(edits);
  const pieces = sorted.map(({ start, html }, at) => text.slice(sorted[at - 1]?.end ?? 0, start) + html);
  return pieces.join('') + text.slice(sorted.at(-1)?.end ?? 0);
}

const inOrder = (edits: readonly Edit[]): Edit[] => edits.toSorted((a, b) => a.start - b.start || a.end - b.end);

/** Character references are right in any encoding, also in one that only the server names. */
function encode(html: string, encoding: string | undefined): Buffer {
  if (encoding === 'utf-8') return Buffer.from(html);
  if (encoding === 'utf-16le') return Buffer.from(html, 'utf16le');
  if (encoding === 'utf-16be') return Buffer.from(html, 'utf16le').swap16();
  return Buffer.from(html.replace(/[^\0-\x7f]/gu, (letter) => `&#${letter.codePointAt(0)};`));
}

function byteOffsets({ bytes, text, encoding = '' }: PageSource): (offset: number) => number {
  // The byte order mark is one code unit.
  if (encoding.startsWith('utf-16')) return (offset) => 2 * (1 + offset);
  const inBytes = bracketsIn(bytes);
  const brackets = new Map(bracketsIn(codesOf(text)).map((offset, at) => [offset, inBytes[at] as number]));
  return (offset) => {
    if (offset === 0) return UTF8_MARK.equals(bytes.subarray(0, 3)) ? UTF8_MARK.length : 0;
    const before = brackets.get(offset - 1);
    const found = before === undefined ? brackets.get(offset) : before + 1;
    if (found === undefined) throw new Error('a tag is cut off');
    return found;
  };
}

const codesOf = (text: string): Uint16Array =>
  Uint16Array.from({ length: text.length }, (_, at) => text.charCodeAt(at));

function bracketsIn(codes: Uint8Array | Uint16Array): number[] {
  const offsets = [];
  for (let at = 0; at < codes.length; at++) if (isBracket(codes[at])) offsets.push(at);
  return offsets;
}
