// Advice for lists of servers that are written with ranges, slashes, or commas between names of several words.

import type { RaftError } from '../../../engine/error.js';
import { MAX_SERVERS } from '../../../engine.js';
import { isServerName } from '../../figure/display.js';
import { inLine, type Line, QUOTE, quotedIfNeeded } from '../parser/line.js';
import { textError } from '../reasons.js';
import { rangesIn } from './ranges.js';

const LISTS = /^(servers|partition|isolate|crash|restart|pause|resume|snapshot|timeout|change)\b/i;
const RANGE = /([\p{L}\d]+)(?:\s*(?:[-‐‑–—−~〜…]+|\.{2,})\s*|\s+to\s+)([\p{L}\d]+)/gu;

/** The `servers` line that has one name between each two commas, unless the line is read that way already. */
export function namesByCommas(line: Line): string | undefined {
  const list = line.tail.replace(line.comment, '');
  if (!/^servers\b/i.test(line.text) || !/[,、;]\s*\S/.test(list)) return undefined;
  const parts = list.split(/[,、;]|\sand\s/).flatMap((part) => part.trim().replace(/\s+/g, ' ') || []);
  const names = parts.map((part) => part.replace(QUOTE, (quoted) => (quoted === part ? part.slice(1, -1) : quoted)));
  // `Node A` is the server A, and `Node 1` has an error of its own.
  const isSplit = parts.some((part) => isServerName(part) && part.replace(/^(node|server) /i, '').includes(' '));
  return isSplit && names.every(isServerName) ? `servers ${names.map(quotedIfNeeded).join(' ')}` : undefined;
}

/** These errors already name the cause. */
const EXACT_REASONS = ['nameNeedsQuotes', 'nameInRange'];

/** An error that names the cause, if that is such a list. A suggestion of one name would then mislead. */
export function withNameAdvice(error: RaftError, line: Line): RaftError {
  const word = error.args?.word;
  if (!word || EXACT_REASONS.includes(error.reason ?? '')) return error;
  const instead = (advice: RaftError) => inLine(line.number, advice, word);
  if (/^snapshot\b/i.test(line.text) && /^(every|after|interval|threshold)$/i.test(word))
    return instead(textError('needsJson', { word }));
  if (/^(partition|split|logs)\b/i.test(line.text) && word.includes('/')) {
    const code = line.text.slice(0, line.text.length - line.comment.length).trim();
    return instead(textError('slashBetweenGroups', { meant: code.replace(/\s*[/／]+\s*/g, ' | ') }));
  }
  if (!LISTS.test(line.text)) return error;
  const meant = namesByCommas(line);
  const advice = rangeAdvice(word, line) ?? (meant && textError('spacesSeparateNames', { meant }));
  return advice ? instead(advice) : error;
}

function rangeAdvice(word: string, line: Line): RaftError | undefined {
  const [range, first, last] = [...line.tail.matchAll(RANGE)].find(([all]) => ` ${all} `.includes(` ${word} `)) ?? [];
  const [found] = range ? rangesIn([`${first}-${last}`]) : [];
  if (!range || !found || found.meant.length > MAX_SERVERS) return undefined;
  return textError('noRanges', { range, meant: found.meant.join(' ') });
}
