// Finds lines whose punctuation seems to form groups. Only `|` does, and released texts must keep that reading.

import { type Line, QUOTE } from '../parser/line.js';
import type { Command, IgnoredGroups } from '../script.js';

/** An item, and the punctuation and spaces before it. */
const ITEM = new RegExp(String.raw`([\s,、;。{}[\]()]*)(${QUOTE.source}|[^\s,、;。{}[\]()]+)`, 'g');
const EMPTY_BRACKETS = /\[\s*\]|\(\s*\)|\{\s*\}/g;
/** A term in brackets of its own, as logs are often drawn. */
const BOX = /[[({]\s*\d+\s*[\])}]/g;
const FILLERS = ['and', 'between', 'the', 'server', 'node', 'to', 'vote', 'nowait'];
/** What may stand between two items. Of two kinds that are equally rare, the earlier one is taken to separate groups. */
const SEPARATORS = ['strong', ', ', ' ', ',', 'and', '、'] as const;

interface Item {
  text: string;
  separator: (typeof SEPARATORS)[number];
}

/** How the line is read and how to write the groups that it seems to mean, or undefined if it has no such punctuation. */
export function ignoredGroups(command: Command, line: Line): IgnoredGroups | undefined {
  const code = line.text.normalize('NFKC').replace(/(?<!\S)(?:#|\/\/).*/s, '');
  const [, name = '', text = ''] = /^\W*([\w-]+)\s*[:=]?(.*)/s.exec(code) ?? [];
  const parts = (command.type === 'log' ? withoutBoxes(text).replace(EMPTY_BRACKETS, '[-]') : text)
    .split('|')
    .map(itemsOf);
  const flat = parts.map((items) => joined(items.filter((item) => item.text !== '-'))).join(' | ');
  const groups = parts.flatMap(groupsOf);
  const grouped = groups.map(joined).join(' | ');
  const hasGroups = groups.length > parts.length;
  const doubt = (read: string, meant: string): IgnoredGroups => ({ line: line.number, read, meant });

  if (command.type === 'isolate') {
    const isOneGroup = command.servers.length > 1 && /[{[(]/.test(text);
    return hasGroups || isOneGroup ? doubt(`isolate ${flat}`, `partition ${grouped}`) : undefined;
  }
  if (command.type === 'log' && name.toLowerCase() === 'log') {
    const terms = command.logs[0]?.terms ?? [];
    const given = terms.length > 1 ? groupsOf(itemsOf(text.replace(/^.*?[:=]/, '')).slice(-terms.length)) : [];
    // The line names one server, so a group of one term is an entry.
    if (given.length < 2 || given.length === terms.length) return undefined;
    return doubt(`log S${command.logs[0]?.server}: ${terms.join(' ')}`, `logs ${given.map(joined).join(' | ')}`);
  }
  const keyword = { partition: 'partition', splitVote: 'split-vote', log: 'logs' }[command.type as string];
  return keyword && hasGroups ? doubt(`${keyword} ${flat}`, `${keyword} ${grouped}`) : undefined;
}

/** Joins the boxes of each log, where `|` or a gap shows which belong together. `[1] [1] [1]` may be three logs. */
function withoutBoxes(text: string): string {
  if (/\d/.test(text.replace(BOX, ''))) return text;
  if (text.includes('|')) return text.replace(BOX, (box) => ` ${box.slice(1, -1)} `);
  return /[\])}][\s,、]+[[({]/.test(text) ? text.replace(/(?<=\d)[\])}][[({](?=\d)/g, ' ') : text;
}

const joined = (items: Item[]): string => items.map(({ text }) => text).join(' ');

function itemsOf(text: string): Item[] {
  const items: Item[] = [];
  let gap = '';
  for (const [, before = '', word = ''] of text.matchAll(ITEM)) {
    const isFiller = FILLERS.includes(word.toLowerCase());
    gap += before + (word.toLowerCase() === 'and' ? 'and' : '');
    if (isFiller) continue;
    items.push({ text: word, separator: separatorOf(gap) });
    gap = '';
  }
  return items;
}

function separatorOf(gap: string): Item['separator'] {
  if (/[;。{}[\]()]/.test(gap)) return 'strong';
  if (gap.includes('and')) return 'and';
  if (gap.includes('、')) return '、';
  if (gap.includes(',')) return /\s/.test(gap) ? ', ' : ',';
  return ' ';
}

/** Brackets and semicolons separate groups. Otherwise a list with one kind of separator is one group. */
function groupsOf(items: Item[]): Item[][] {
  // The last item of a list may follow an "and".
  const between = items.slice(1, items.at(-1)?.separator === 'and' ? -1 : undefined).map((item) => item.separator);
  const count = (kind: Item['separator']): number => between.filter((one) => one === kind).length;
  const kinds = SEPARATORS.filter((kind) => count(kind) > 0);
  if (kinds[0] !== 'strong' && kinds.length < 2) return [items];
  const [outer] = kinds[0] === 'strong' ? kinds : kinds.sort((a, b) => count(a) - count(b));
  const groups: Item[][] = [];
  for (const item of items) {
    if (item.separator === outer || groups.length === 0) groups.push([]);
    groups.at(-1)?.push(item);
  }
  return groups;
}
