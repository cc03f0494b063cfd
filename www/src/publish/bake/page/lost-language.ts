// Warns of code blocks that are written in the text form, but whose language a highlighter has removed or renamed.

import type { Document, Element } from 'domhandler';
import { parse } from '../../../scenario/text-form/parser/parse.js';
import type { Note } from '../site.js';
import { codeBlocks, type Found, isMarked, isOptedOut, textOfBlock } from './find.js';
import { all, locationOf, PRE_ELEMENTS } from './html.js';

/** Nearly every figure has such a line, and little other code does. */
const TYPICAL_LINE =
  /^[ \t]*(servers \S|elect \S|scenario \S|logs? S?\d|wait for leader|(timeout|crash|partition|isolate|split-vote) S\d)/im;

const SETTINGS: [generator: RegExp, advice: string][] = [
  [/astro/i, "in astro.config.mjs, set markdown.syntaxHighlight to { type: 'shiki', excludeLangs: ['raft'] }"],
  [/mkdocs|zensical/i, 'in mkdocs.yml, add raft to the custom_fences of pymdownx.superfences'],
  [/hexo/i, 'in _config.yml, set highlight.exclude_languages to [raft]'],
  [/hugo/i, 'in hugo.toml, set markup.highlight.guessSyntax to false'],
];

/** A quick test of a page's HTML, so that most pages need not be parsed. */
export function mayHaveLostBlock(html: string): boolean {
  const blocks = html.match(PRE_ELEMENTS) ?? [];
  const linesOf = (block: string) => block.replace(/<br\b[^>]*>|<\/div>/gi, '\n').replace(/<[^>]*>/g, '');
  // A line may begin with its number.
  return blocks.some((block) => TYPICAL_LINE.test(linesOf(block).replace(/^ *\d+/gm, '')));
}

export function lostBlocks(document: Document, figures: Found[]): Note[] {
  // A tutorial shows a text beside its figure.
  const shown = new Set(figures.map(({ script }) => script?.text.trim()));
  return codeBlocks(document).flatMap((pre): Note[] => {
    if (isMarked(pre) || isOptedOut(pre)) return [];
    const { text } = textOfBlock(pre);
    if (shown.has(text.trim()) || !isTextForm(text)) return [];
    const message = `this block looks like a figure, but its language is not raft; ${adviceFor(document, pre)}`;
    return [{ kind: 'warning', line: locationOf(pre)?.startLine, message }];
  });
}

/** A longer text may have one wrong line. */
function isTextForm(text: string): boolean {
  if (!TYPICAL_LINE.test(text)) return false;
  const lines = text.split('\n');
  try {
    const { statements, settings } = parse(text);
    return statements.length > 0 || settings.scenario !== undefined;
  } catch (error) {
    try {
      const wrong = Number(Object(error).details?.line);
      return parse(lines.filter((_, at) => at + 1 !== wrong).join('\n')).statements.length > 1;
    } catch {
      return false;
    }
  }
}

function adviceFor(document: Document, pre: Element): string {
  const clues = [pre.attribs.class, ...all(document, 'meta[name=generator i]').map(({ attribs }) => attribs.content)];
  const [, advice] = SETTINGS.find(([generator]) => generator.test(clues.join(' '))) ?? [];
  return advice ?? "name the language, and exclude raft from your generator's syntax highlighting";
}
