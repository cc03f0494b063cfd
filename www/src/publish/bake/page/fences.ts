// Finds the `raft` blocks of Markdown and MDX, and those that are written in a form that is not read.

import MarkdownIt, { type StateBlock, type Token } from 'markdown-it';

type BlockRule = (state: StateBlock, line: number, end: number, isLookahead: boolean) => boolean;

export interface Fence {
  /** The line of the opening fence, from 1. */
  line: number;
  info: string;
  text: string;
  extent: Extent;
}

/** What a program needs to know to put something else in a block's place. */
export interface Extent {
  /** The block's last line, from 1. */
  lastLine: number;
  /** The indentation and the markers of quotes and list items that put a paragraph on the line of the opening fence. */
  prefix: string;
  /** Whether it is the first thing in a list item. */
  startsItem: boolean;
  /** Whether the next item of a list that holds the block follows it. */
  endsItem: boolean;
}

export interface Skipped {
  line: number;
  /** What the author can do about it. */
  advice: string;
}

/** `raft`, also with a generator's options after it, or Pandoc's `{.raft}`. */
const RAFT = /^\s*(raft($|[\s{:[,])|\{(.*\s)?\.raft[\s}])/i;
/** How Quarto, MyST and HackMD name the language of a fence. */
const OTHER_INFO = /^\s*(\{raft[\s,}]|\{(code|code-block|sourcecode)\}\s+raft\s*$|raft=|language-raft(\s|$))/i;
/** The start of a block in Liquid, Hugo, Hexo, HTML or a component. */
const OTHER_BLOCK = [
  /^(\{%-?|\{\{[<%])\s*(highlight\s+["']?|code(block)?\s.*\blang:)raft(?![\w.-])/i,
  /^(<[^<>]*>\s*)*<(pre|code\w*)\s[^>]*\b(lang(uage)?[-=]["']?|class=["']?)raft(?![\w.-])/i,
];
/** MkDocs indents the content of an admonition or a tab, as that of a list item is indented. */
const ADMONITION = /^([ \t]*)(!!!|\?\?\?\+?|===\+?) +(?=\S)/gm;
/** A tag that can hold Markdown. MDX needs no blank line between it and a fence, so it must start no HTML block. */
const CONTAINER_TAG = /^<\/?(?!(?:pre|script|style|textarea)\b)[a-z]/i;
/** A line that opens an element and does not close it. */
const OPENING_TAG =
  /^\s*<(?!(?:br|hr|img|pre|script|style|textarea)\b)[a-z][\w.-]*(?=[\s>]|$)(?!.*(\/|<\/[\w.-]+)>\s*$)/i;
const OPENING_FENCE = /^(`{3,}(?!.*`)|~{3,})(.*)/;
/** The indentation, and the markers of block quotes and list items. */
const PREFIX = /^([\s>]|([-+*:]|\d+[.)])\s)*/;
/** The first line of a field in YAML or TOML. It tells front matter from text between two horizontal rules. */
const FIELD = /^(["']?[\p{L}\p{N}_][^:=]*(:(\s|$)|=)|\[+[\w.-]+\]+\s*$)/u;
/** Markdown takes a line with this much indentation for code. */
const CODE_INDENT = 4;

/** `markdown` has Unix line ends. Examples inside other fences, and blocks in HTML comments or front matter, are in neither list. */
export function fencesIn(markdown: string, isMdx: boolean): { fences: Fence[]; skipped: Skipped[] } {
  const lines = markdown.split('\n');
  lines.fill('', 0, frontMatterLength(lines));
  const inTags = linesInTags(lines);
  const parser = new MarkdownIt({ html: true }).disable('inline');
  const rule = mdxRule((line) => isMdx || inTags.has(line));
  parser.block.ruler.before('table', 'mdx', rule, { alt: ['paragraph'] });

  const fences: Fence[] = [];
  const skipped: Skipped[] = [];
  const tokens = parser.parse(lines.join('\n').replace(ADMONITION, '$1-   $2'), {});
  for (const [at, { type, info, content, map, meta }] of tokens.entries()) {
    if (!map || !(type === 'fence' || (type === 'html_block' && /^\s*<!--/.test(content)))) continue;
    const line = map[0] + 1;
    if (RAFT.test(info)) {
      const [written = ''] = lines[map[0]]?.split(/```|~~~/, 1) ?? [];
      // Outside MDX, a paragraph that is indented as far as a fence in a tag would be code.
      const indent = !isMdx && written.trim() === '' ? meta?.containerIndent : undefined;
      const prefix = typeof indent === 'number' ? ' '.repeat(indent) : written;
      const startsItem = isAfterMarker(tokens, at);
      const extent = { lastLine: map[1], prefix, startsItem, endsItem: isBeforeItem(tokens, at) };
      fences.push({ line, info: info.trim(), text: content.trimEnd(), extent });
    } else if (OTHER_INFO.test(info)) skipped.push({ line, advice: 'start it with the line ```raft' });
    lines.fill('', ...map);
  }
  return { fences, skipped: [...skipped, ...skippedIn(lines)].sort((a, b) => a.line - b.line) };
}

/** In lines, with both delimiters. It is 0 if there is no front matter. */
function frontMatterLength(lines: string[]): number {
  const delimiter = lines[0]?.trimEnd();
  if (delimiter !== '---' && delimiter !== '+++') return 0;
  const first = lines.find((line, at) => at > 0 && !/^\s*(#|$)/.test(line)) ?? '';
  // Pandoc and Jekyll also take the end of a YAML document.
  const ends = delimiter === '---' ? [delimiter, '...'] : [delimiter];
  return FIELD.test(first) ? lines.findIndex((line, at) => at > 0 && ends.includes(line.trimEnd())) + 1 : 0;
}

function isAfterMarker(tokens: Token[], at: number): boolean {
  let previous = at - 1;
  while (tokens[previous]?.type === 'blockquote_open') previous--;
  return tokens[previous]?.type === 'list_item_open';
}

function isBeforeItem(tokens: Token[], at: number): boolean {
  let next = at + 1;
  while (tokens[next]?.nesting === -1) next++;
  return tokens[next]?.type === 'list_item_open';
}

/** The indexes of the lines that are indented below an opening tag. */
function linesInTags(lines: string[]): Set<number> {
  const inside = new Set<number>();
  let tagIndent: number | undefined;
  for (const [at, line] of lines.entries()) {
    // A tag with many attributes may end on a line of its own.
    if (/^\s*>?\s*$/.test(line)) continue;
    const indent = line.replaceAll('\t', ' '.repeat(CODE_INDENT)).search(/\S/);
    if (tagIndent !== undefined && indent > tagIndent) inside.add(at);
    else tagIndent = OPENING_TAG.test(line) ? indent : undefined;
  }
  return inside;
}

/** Reads tags as MDX does. On the lines that `ignoresIndent` accepts, indentation does not make a code block. */
function mdxRule(ignoresIndent: (line: number) => boolean): BlockRule {
  const rule: BlockRule = (state, line, end, isLookahead) => {
    const isTag = CONTAINER_TAG.test(textAt(state, line));
    if (isLookahead) return isTag && OPENING_TAG.test(textAt(state, line));
    const outerIndent = state.blkIndent;
    const isIndented = indentAt(state, line) - outerIndent >= CODE_INDENT;
    if (!ignoresIndent(line) && (isIndented || !isTag)) return false;
    if (isIndented && readFence(state, line, end)) return true;

    if (isIndented) state.blkIndent = indentAt(state, line);
    const blockRules = isTag ? [] : state.md.block.ruler.getRules('paragraph');
    // A paragraph is passed line by line, because it would take in an indented fence that follows it.
    if (!blockRules.some((other) => other !== rule && other(state, line, end, false))) state.line = line + 1;
    state.blkIndent = outerIndent;
    return true;
  };
  return rule;
}

/** Unlike markdown-it's rule, it accepts both fences at any indentation. */
function readFence(state: StateBlock, line: number, end: number): boolean {
  const [, marker, info = ''] = OPENING_FENCE.exec(textAt(state, line)) ?? [];
  if (!marker) return false;
  const isInContainer = (at: number) => at < end && (state.isEmpty(at) || indentAt(state, at) >= state.blkIndent);
  let last = line + 1;
  while (isInContainer(last) && !closes(textAt(state, last), marker)) last++;
  state.line = isInContainer(last) ? last + 1 : last;
  const content = state.getLines(line + 1, last, indentAt(state, line), true);
  const meta = { containerIndent: state.blkIndent };
  Object.assign(state.push('fence', 'code', 0), { info, content, map: [line, state.line], meta });
  return true;
}

const indentAt = (state: StateBlock, line: number): number => state.sCount[line] ?? 0;

const textAt = ({ src, bMarks, tShift, eMarks }: StateBlock, line: number): string =>
  src.slice((bMarks[line] ?? 0) + (tShift[line] ?? 0), eMarks[line]);

const closes = (text: string, marker: string): boolean => text.startsWith(marker) && /^(`+|~+)\s*$/.test(text);

/** The blocks that start in these lines, none of which the parser has taken for a fence. */
function skippedIn(lines: string[]): Skipped[] {
  const skipped: Skipped[] = [];
  let openFence: string | undefined;
  for (const [at, line] of lines.entries()) {
    const text = line.replace(PREFIX, '');
    if (openFence) {
      if (closes(text, openFence)) openFence = undefined;
      continue;
    }
    const [, marker, info = ''] = OPENING_FENCE.exec(text) ?? [];
    openFence = marker;
    if (RAFT.test(info) || OTHER_INFO.test(info))
      skipped.push({ line: at + 1, advice: 'remove its indentation, or move it out of the markup around it' });
    else if (OTHER_BLOCK.some((start) => start.test(text)))
      skipped.push({ line: at + 1, advice: 'write it as a fenced block that starts with the line ```raft' });
  }
  return skipped;
}
