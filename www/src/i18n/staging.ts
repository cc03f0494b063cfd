import { languageIn } from '../util/language.js';
import { staging as en } from './en/staging.js';
import { staging as zh } from './zh/staging.js';

/** The labels of staging moves. They are not among `Strings`, which a playable figure downloads. */
export const stagingLabels = ({ tag }: { tag: string }): typeof en => ({ en, zh })[languageIn(tag)];
