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

/** The groups that punctuation forms in a list that should have none, with `|` between them. */
export function unwantedGroups(list: string): string | undefined {
  const items = itemsOf(list);
  const groups = splitAt(items, outerSeparators(items)[0]);
  return groups.length > 1 ? groups.join(' | ') : undefined;
}

function separate(line: Line, list: string): void {
  const parts = list.split('|').map(itemsOf);
  const readingBy = (outer: Separator | undefined) => parts.flatMap((items) => splitAt(items, outer)).join(' | ');
  // Beside `|`, commas and spaces are inside a group, and brackets may be too.
  const separators = parts.length > 1 ? (['bracket', undefined] as const) : outerSeparators(parts.flat());
  const [reading = '', other] = new Set(separators.map(readingBy));
  const command = COMMAND.exec(line.code)?.[0];
  if (other) throw line.error('ambiguousGroups', { one: `${command} ${reading}`, other: `${command} ${other}` });
  if (reading !== readingBy(undefined)) line.continueWith(reading);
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

/**
 * The kinds of separator that may stand between groups. A list with one kind is one group. Otherwise it is the widest kind, and also
 * any kind that is rarer. "and" may join the servers of a group as well as separate groups, so a comma is always its rival.
 */
function outerSeparators(items: Item[]): Separator[] {
  const between = items.slice(1).map(({ separator }) => separator);
  // The last item of a list may follow its only "and".
  if (between.indexOf('and') === between.length - 1) between.pop();
  const count = (kind: Separator): number => between.filter((one) => one === kind).length;
  const [widest, ...others] = SEPARATORS.filter((kind) => count(kind) > 0);
  if (!widest || widest === 'bracket' || others.length === 0) return ['bracket'];
  const isRival = (kind: Separator): boolean => count(kind) < count(widest) || (widest === 'and' && kind === ', ');
  return [widest, ...others.filter(isRival)];
}

/** The groups, each with spaces between its items. */
function splitAt(items: Item[], outer: Separator | undefined): string[] {
  const groups: string[][] = [[]];
  for (const [at, { text, separator }] of items.entries()) {
    if (at > 0 && separator === outer) groups.push([]);
    groups.at(-1)?.push(text);
  }
  return groups.map((group) => group.join(' '));
}
