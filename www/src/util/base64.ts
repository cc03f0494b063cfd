// Base64 for bytes. `btoa` and `atob` work on strings with one character for each byte.

/** The most arguments that one call of `String.fromCharCode` gets. Many more would overflow the stack. */
const BATCH_BYTES = 8_192;

export function toBase64(bytes: Uint8Array): string {
  let binary = '';
  for (let at = 0; at < bytes.length; at += BATCH_BYTES)
    binary += String.fromCharCode(...bytes.subarray(at, at + BATCH_BYTES));
  return btoa(binary);
}

/** The alphabet for URLs, without padding. */
export const toBase64Url = (bytes: Uint8Array): string =>
  toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/** Reads either alphabet, with or without padding, and skips white space. Throws on any other character. */
export function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < bytes.length; at++) bytes[at] = binary.charCodeAt(at);
  return bytes;
}
