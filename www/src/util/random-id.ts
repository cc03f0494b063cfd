/** Matches what `randomId` returns, and is safe in an address and in a key. */
export const ID_PATTERN = /^[\w-]{1,64}$/;

/** A new id. `crypto.randomUUID` is available only on HTTPS pages. */
export function randomId(): string {
  return [...crypto.getRandomValues(new Uint32Array(4))].map((part) => part.toString(36)).join('-');
}
