// Writes the copy of a post in which each `raft` block is its pictures. Only the lines of the blocks change.

import type { FileBlock } from '../bake/page/blocks.js';
import { alternativeOf } from './picture-alternative.js';

export interface PostImage {
  svg: string;
  /** The picture's URL, relative to the copy. It has no character that Markdown or HTML would interpret. */
  url: string;
  /** The same for the picture that a dark colour scheme shows instead. */
  darkUrl?: string | undefined;
}

export interface DrawnBlock {
  block: FileBlock;
  images: PostImage[];
}

const BLANK = /^[ \t>]*$/;
/** What Markdown, its extensions for tables, footnotes and maths, HTML, MDX or a template language would interpret. */
const SPECIAL = /[\\`*_~[\]<>&"|$^{}]/g;

/**
 * @param drawn The blocks that `blocksIn` found in `post`, in their order.
 * @param note A link reference definition, which goes before the first image. Unlike an HTML comment, every renderer hides it.
 */
export function withPictures(post: string, drawn: DrawnBlock[], note: string): string {
  const lines = post.split(/(?<=\n|\r(?!\n))/);
  const copy = [...lines];
  for (const [at, { block, images }] of drawn.entries()) {
    if (!block.extent) throw new Error('only a fenced block can be replaced');
    const { lastLine, prefix, startsItem, endsItem } = block.extent;
    const [first, last] = [block.fence - 1, lastLine - 1];
    const newline = endOf(lines[first]) || endOf(lines[0]) || '\n';
    const indent = continuationOf(prefix);
    const blankLine = indent.trimEnd();

    // A fence needs no blank line around it. An image does, or it would join the paragraph before it, and take in the line after it.
    const followsText = !startsItem && !BLANK.test(textOf(lines[first - 1]));
    const precedesText = !endsItem && !BLANK.test(textOf(lines[last + 1]));
    const content = [...(at === 0 ? [note] : []), ...images.map(markupOf).join('\n\n').split('\n')];
    const written = [
      ...(followsText ? [blankLine] : []),
      ...content.map((line, row) => (line === '' ? blankLine : (row === 0 ? prefix : indent) + line)),
      ...(precedesText ? [blankLine] : []),
    ];
    copy.fill('', first, last + 1);
    copy[first] = written.join(newline) + endOf(lines[last]);
  }
  return copy.join('');
}

/** One line. Markdown has no image that follows the colour scheme, so a pair is HTML, in a form that is also JSX. */
function markupOf({ svg, url, darkUrl }: PostImage): string {
  // Character references mean the same in Markdown and in HTML. A backslash would not hide `{%` from Liquid.
  const alt = alternativeOf(svg)
    .replace(/[\t\n\r\u2028\u2029]+/g, ' ')
    .replace(SPECIAL, (character) => `&#${character.codePointAt(0)};`);
  if (darkUrl === undefined) return `![${alt}](${url})`;
  return `<picture><source media="(prefers-color-scheme: dark)" srcset="${darkUrl}" /><img src="${url}" alt="${alt}" /></picture>`;
}

/** What keeps a later line in the same quotes and list items. The first space after `>` belongs to that marker. */
const continuationOf = (prefix: string): string => prefix.replace(/>(?=[^\s>])/g, '> ').replace(/[^\s>]/g, ' ');

const endOf = (line = ''): string => /\r?\n$|\r$/.exec(line)?.[0] ?? '';

const textOf = (line = ''): string => line.slice(0, line.length - endOf(line).length);
