// Reads stored addresses from before 0.1.10. They did not mark their generated captions, so only their wording tells them from typed ones.

import { overwritten } from '../../narration/phrases/logs.js';
import type { Language } from '../../util/language.js';
import { POST_WORDS, type PostWords } from './post-strings.js';

/** The sentences of a post, with those that have been reworded as such an address has them. */
export function unmarkedWording(language: Language): PostWords {
  const words = POST_WORDS[language];
  return {
    ...words,
    replicates: (_, writes) => words.answered(writes, 'confirmed', null),
    overwritesEntry: overwritten[language],
  };
}
