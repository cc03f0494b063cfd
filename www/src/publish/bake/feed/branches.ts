// Looks for hidden branches in a post that only a feed has. Those of any other post are reported at its page.

import type { Document } from 'domhandler';
import { refuseOtherBranches } from '../../markdown/recorder.js';
import { mayHaveBranches, textsInMarkup } from '../figure.js';
import { findFigures } from '../page/find.js';
import { keyOf } from '../page/page-blocks.js';

/** With a remedy, a text that a summary has cut off is no error. */
const REMEDY = 'replace its link or recording with';

/** An error for each figure that has a branch which it does not play. `isInPage` tells whether a page has the text with this key. */
export async function branchErrors(post: Document, isInPage: (key: string) => boolean): Promise<string[]> {
  const errors: string[] = [];
  const checked = findFigures(post).filter((found) => !mayHaveBranches(found, found.attributes));
  for (const text of checked.flatMap(textsInMarkup))
    if (!isInPage(keyOf(text)))
      await refuseOtherBranches(text, REMEDY).catch((error: Error) => errors.push(error.message));
  return errors;
}
