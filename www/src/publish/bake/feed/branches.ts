// Removes the branches that a figure does not play from a feed's copy of its link or recording.

import type { Element } from 'domhandler';
import { figureOf } from '../../../shell/markup.js';
import { escapeMarkup } from '../../../util/escape.js';
import { shownText } from '../../markdown/recorder.js';
import { shownTexts } from '../figure.js';
import { boxOf, childScript, type Found, isOptedOut, TAG, textOfBlock } from '../page/find.js';
import { escaped, locationOf } from '../page/html.js';
import type { Edit } from '../page/page-source.js';
import { asElement } from '../recording.js';

/** The edits that leave an element of this HTML with only the branch that it plays. It throws if its link or recording is damaged. */
export async function editsOfElement(found: Found, html: string): Promise<Edit[]> {
  const { node, attributes } = found;
  if (isOptedOut(node) || 'challenge' in attributes || !figureOf(asElement(attributes))) return [];
  const shown = await shownTexts(found);
  const tag = locationOf(node)?.startTag;
  if (!tag || Object.keys(shown).length === 0) return [];
  // In XHTML, each attribute needs a value, and a start tag may close its element.
  const written = Object.entries({ ...node.attribs, ...shown }).map(([name, value]) => ` ${name}="${escaped(value)}"`);
  const end = html.endsWith('/>', tag.endOffset) ? '/>' : '>';
  const edits = [{ start: tag.startOffset, end: tag.endOffset, html: `<${TAG}${written.join('')}${end}` }];
  const child = shown.source !== undefined && locationOf(childScript(node));
  return child ? [...edits, { start: child.startOffset, end: child.endOffset, html: '' }] : edits;
}

/** A code block's text with only its current branch. Undefined unless it is a link or a recording with several branches. */
export async function shownTextOfBlock(pre: Element): Promise<string | undefined> {
  const { text } = textOfBlock(pre);
  // A text that cannot be opened stays as it is: it may be any other JSON, or a link that a summary has cut off.
  const shown = await shownText(text).catch(() => text);
  return shown === text ? undefined : shown;
}

/** The edit that gives a code block another text. A block that is never closed gets none. */
export function editsOfCode(pre: Element, text: string): Edit[] {
  const { startTag, endTag } = locationOf(boxOf(pre).block.source) ?? {};
  return startTag && endTag ? [{ start: startTag.endOffset, end: endTag.startOffset, html: escapeMarkup(text) }] : [];
}
