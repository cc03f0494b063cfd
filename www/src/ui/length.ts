interface LengthWords {
  linkLength: (length: number) => string;
  linkLong: (length: number, long: number) => string;
  linkTooLong: (length: number, max: number) => string;
}

/** What is to be known of the length of a link: from `long` on some programs cut it off, above `max` nothing opens it. */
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
