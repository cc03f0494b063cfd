// Looks for hidden branches in a post that only a feed has. Those of any other post are reported at its page.

import type { Document } from 'domhandler';
import { figureOf } from '../../../shell/markup.js';
import { refuseOtherBranches } from '../../markdown/recorder.js';
import { findFigures, isOptedOut } from '../page/find.js';
import { keyOf } from '../page/page-blocks.js';
import { asElement } from '../recording.js';

/** With a remedy, a text that a summary has cut off is no error. */
const REMEDY = 'replace its link or recording with';

/** An error for each figure that has a branch which it does not play. `isInPage` tells whether a page has the text with this key. */
export async function branchErrors(post: Document, isInPage: (key: string) => boolean): Promise<string[]> {
  const errors: string[] = [];
  for (const { node, block, script, attributes } of findFigures(post)) {
    const isSandbox = !block && !figureOf(asElement(attributes));
    if (isOptedOut(node) || isSandbox || 'challenge' in attributes) continue;
    const text = script?.text ?? attributes.src?.match(/^#v\d+:.*/s)?.[0];
    if (text && !isInPage(keyOf(text)))
      await refuseOtherBranches(text, REMEDY).catch((error: Error) => errors.push(error.message));
  }
  return errors;
}
