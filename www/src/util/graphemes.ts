// Splits text into what a reader takes for characters, so that no cut or measurement breaks an emoji or drops an accent.

/** In Latin, Chinese and common symbols, each code point stands alone. They are split directly, because the segmenter is slow. */
const IS_SIMPLE = /^[ -\u02FF\u2010-\u2027\u2190-\u22FF\u3000-\u3029\u4E00-\u9FFF\uFF01-\uFF5E]*$/;
export const EMOJI = /\p{Emoji_Presentation}|\p{Emoji}\uFE0F/u;
/** Accents, joiners and the controls of direction. */
const HAS_NO_WIDTH = /[\p{Mn}\p{Me}\p{Cf}]/u;

let segmenter: Intl.Segmenter | undefined;

/** The pieces between which a text may be cut. */
export function graphemes(text: string): string[] {
  if (IS_SIMPLE.test(text)) return [...text];
  segmenter ??= new Intl.Segmenter();
  return Array.from(segmenter.segment(text), ({ segment }) => segment);
}

/** The pieces that take room on a line. An emoji is one, however many code points it has, and an accent is none. */
export function glyphs(text: string): string[] {
  if (IS_SIMPLE.test(text)) return [...text];
  return graphemes(text).flatMap((one) =>
    EMOJI.test(one) ? one : [...one].filter((part) => !HAS_NO_WIDTH.test(part)),
  );
}
