import { languageIn } from '../util/language.js';
import { directing as en } from './en/directing.js';
import { directing as zh } from './zh/directing.js';

/** The labels of directed moves. They are not among `Strings`, which a playable figure downloads. */
export const directingWords = ({ tag }: { tag: string }): typeof en => ({ en, zh })[languageIn(tag)];
