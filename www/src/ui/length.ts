interface LengthWords {
  linkLength: (length: number) => string;
  linkLong: (length: number, long: number) => string;
  linkTooLong: (length: number, max: number) => string;
}

/** Describes the length of a link. Some apps truncate links above `long`, and links above `max` cannot be opened. */
export function lengthOf(link: string | null, long: number, max: number, words: LengthWords) {
  const length = link?.length ?? 0;
  const isTooLong = length > max;
  const isLong = length > long;
  const said = isTooLong
    ? words.linkTooLong(length, max)
    : isLong
      ? words.linkLong(length, long)
      : words.linkLength(length);
  return { isLong, isTooLong, said };
}
