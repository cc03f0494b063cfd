// Servers with names of their own.

import type { RaftError } from '../../engine/error.js';
import { MAX_SERVERS } from '../../engine.js';
import { isServerName, MAX_NAME_LENGTH } from '../presentation/display.js';
import { type Line, normalName, QUOTE, type Server } from './parser/line.js';
import { expandRanges } from './parser/ranges.js';
import type { Settings } from './script.js';

/** Words that can stand where a server does. */
const RESERVED = 'the server node and to from between on at is all nowait'.split(' ');
/** A number that is spelt out. Taken for a name, it would silently give a cluster of one. */
const NUMBER_WORD =
  /^(zero|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\w+teen|twenty.*|[零一二两三四五六七八九十]+([个台].*|节点)?)\.?$/;

/** Such as `A` or `S1`. Two of these are two names. */
const SHORT_NAME = /^\p{L}(.*\d)?$/u;

/** `servers 3`, `servers A B C`, `servers S1-S3` or `servers New York, London`. */
export function readServers(line: Line): Settings {
  separateNames(line);
  if (isCountIn(line)) return { servers: line.integer(1, MAX_SERVERS) };
  const names: string[] = [];
  while (line.next) {
    if (names.length > 0) line.accept('and');
    if (names.length > 0 && line.next === 'learners' && line.remaining.length > 1)
      throw line.error('joinedInScript', { second: line.unread.join(' ') }, line.written);
    names.push(newName(line, names));
  }
  return { servers: names.length, names };
}

/** Makes each name in a `servers` or `learners` line one word. */
export function separateNames(line: Line): void {
  quoteNamesBetweenCommas(line);
  expandRanges(line);
}

/** Whether such a line gives a number of servers, or tries to. */
export function isCountIn(line: Line): boolean {
  const word = normalName(line.isAtQuote ? line.next.slice(1, -1) : line.next);
  return /^\d/.test(line.next) || (line.remaining.length < 2 && (!isServerName(word) || NUMBER_WORD.test(word)));
}

/** Where commas separate the names, a space is part of a name. */
function quoteNamesBetweenCommas(line: Line): void {
  const list = line.code.replace(/^\W*(servers|learners)/i, '').replace(/[{}[\]()。]/g, ' ');
  const parts = [...list.matchAll(new RegExp(`(?:${QUOTE.source}|(?!\\sand\\s)[^,、;])+`, 'g'))].flatMap(
    ([part]) => part.trim().replace(/^and /, '').replace(/\s+/g, ' ') || [],
  );
  // `Node A` is the server A.
  const isOneName = (part: string): boolean =>
    isServerName(part) &&
    !/^(node|server) \D\S*$| (to|through|thru|-) /i.test(part) &&
    !part.split(' ').every((word) => SHORT_NAME.test(word));
  const names = parts.map((part) => (part.includes(' ') && isOneName(part) ? `"${part}"` : part));
  if (/[,、;]\s*\S/.test(list) && names.some((name, at) => name !== parts[at])) line.continueWith(names.join(' '));
}

/** The server of an `add` or `change` line. Where servers have names, it may have a new one. */
export function newServer(line: Line): Server {
  line.accept('server', 'node');
  if (line.names.length === 0 || line.isAtServer || line.next === 'the') return line.server();
  return line.names.push(newName(line, line.names));
}

/** Takes a name that is not among `names`. */
export function newName(line: Line, names: readonly string[]): string {
  const isQuoted = line.isAtQuote;
  const word = normalName(line.word());
  const lower = word.toLowerCase();
  // `Node A` is the server A, as in every other line.
  const isPrefix = (lower === 'node' || lower === 'server') && line.next !== '';
  if (isPrefix && /^\d+$/.test(line.next)) throw line.error('nameNeedsQuotes', { word: `${word} ${line.next}` });
  if (isPrefix) return newName(line, names);
  if (!isServerName(word)) throw badName(line, word);
  if (lower === 'leader' && !isQuoted) throw line.error('nameNeedsQuotes', { word });
  if (RESERVED.includes(lower)) throw line.error('reservedName', { word });
  if (names.some((name) => name.toLowerCase() === lower)) throw line.error('duplicateServerName', { word });
  if (names.length === MAX_SERVERS) throw line.error('tooManyNames', { max: MAX_SERVERS }, word);
  return word;
}

function badName(line: Line, word: string): RaftError {
  const joined = word.replace(/\s/g, '');
  const suggestion = isServerName(joined) ? joined : undefined;
  return line.error('badServerName', { word, max: MAX_NAME_LENGTH, suggestion });
}
