// Finds the groups that a line forms with brackets, commas and other punctuation.

import { type Line, QUOTE } from './line.js';

const COMMAND = /^\W*(?:split\s+vote|[\w-]+)/i;
/** An item, and the punctuation and spaces before it. */
const ITEM = new RegExp(String.raw`([\s,、;。{}[\]()]*)(${QUOTE.source}|[^\s,、;。{}[\]()]+)`, 'g');
const EMPTY_BRACKETS = /\[\s*\]|\(\s*\)|\{\s*\}/g;
/** A term in brackets of its own, as logs are often drawn. */
const BOX = /[[({]\s*\d+\s*[\])}]/g;
const FILLERS = ['and', 'between', 'the', 'server', 'node', 'nowait'];
/** What may stand between two items, from the widest to the narrowest. */
const SEPARATORS = ['bracket', 'and', ', ', ' ', ',', '、'] as const;

type Separator = (typeof SEPARATORS)[number];

interface Item {
  text: string;
  separator: Separator;
}

/** Rewrites a list of servers so that `|` separates its groups. */
export const separateGroups = (line: Line): void => separate(line, line.code.replace(COMMAND, ''));

/** Rewrites a list of terms so that `|` separates its logs. */
export const separateLogs = (line: Line): void =>
  separate(line, withoutBoxes(line.code.replace(COMMAND, '')).replace(EMPTY_BRACKETS, '[-]'));

/** The groups that brackets form in a list that should have none, with `|` between them. */
export function unwantedGroups(list: string): string | undefined {
  const groups = splitAt(itemsOf(list), 'bracket');
  return groups.length > 1 ? groups.join(' | ') : undefined;
}

function separate(line: Line, list: string): void {
  const parts = list.split('|').map(itemsOf);
  // Beside `|`, commas and spaces are inside a group.
  const groups = parts.flatMap((items) => (parts.length > 1 ? splitAt(items, 'bracket') : groupsOf(items, line)));
  if (groups.length > parts.length) line.continueWith(groups.join(' | '));
}

/** Joins the boxes of each log: all between two `|`, or else those that touch. */
function withoutBoxes(text: string): string {
  if (/\d/.test(text.replace(BOX, ''))) return text;
  if (text.includes('|')) return text.replace(BOX, (box) => ` ${box.slice(1, -1)} `);
  return text.replace(/(?<=\d)[\])}][[({](?=\d)/g, ' ');
}

function itemsOf(text: string): Item[] {
  const items: Item[] = [];
  let gap = '';
  for (const [, before = '', word = ''] of text.matchAll(ITEM)) {
    gap += before + (word.toLowerCase() === 'and' ? 'and' : '');
    if (FILLERS.includes(word.toLowerCase())) continue;
    items.push({ text: word, separator: separatorOf(gap) });
    gap = '';
  }
  return items;
}

function separatorOf(gap: string): Separator {
  if (/[;。{}[\]()]/.test(gap)) return 'bracket';
  if (gap.includes('and')) return 'and';
  if (gap.includes('、')) return '、';
  if (gap.includes(',')) return /\s/.test(gap) ? ', ' : ',';
  return ' ';
}

/** A list with one kind of separator is one group. Otherwise the widest kind separates groups, unless another is rarer. */
function groupsOf(items: Item[], line: Line): string[] {
  // The last item of a list may follow an "and".
  const between = items.slice(1, items.at(-1)?.separator === 'and' ? -1 : undefined).map((item) => item.separator);
  const count = (kind: Separator): number => between.filter((one) => one === kind).length;
  const [widest, ...others] = SEPARATORS.filter((kind) => count(kind) > 0);
  if (!widest || widest === 'bracket' || others.length === 0) return splitAt(items, 'bracket');
  const rarer = others.find((kind) => count(kind) < count(widest));
  if (!rarer) return splitAt(items, widest);
  const lineOf = (kind: Separator) => `${COMMAND.exec(line.code)?.[0]} ${splitAt(items, kind).join(' | ')}`;
  throw line.error('ambiguousGroups', { one: lineOf(widest), other: lineOf(rarer) });
}

/** The groups, each with spaces between its items. */
function splitAt(items: Item[], outer: Separator): string[] {
  const groups: string[][] = [[]];
  for (const [at, { text, separator }] of items.entries()) {
    if (at > 0 && separator === outer) groups.push([]);
    groups.at(-1)?.push(text);
  }
  return groups.map((group) => group.join(' '));
}
