// Errors for a number that the parser would read in two parts, or as a server: `restore S3 1,500ms` and `snapshot S1 2`.

import { MAX_SERVERS } from '../../../engine.js';
import { readCommand } from '../parser/commands.js';
import { Line, quotedIfNeeded } from '../parser/line.js';
import { serversOf } from '../verbs/verb.js';

/** Digits that begin a word, one sign or space, and the digits of a time or a percentage. */
const SPLIT_AMOUNT = /(?<![^\s,、;([{+-])(\d+)([,、;。\s])(\d+(?:\.\d+)?)(?= ?(?:m?s\b|sec|milli|%))/i;
/** The same in the value of an option, where a comma before three digits separates thousands. */
const SPLIT_OPTION = /(?<=^(?:start|end|rest|speed|height)\b\D*)(\d+)(?:。|[,、](?!\d{3}(?!\d)))(\d+)/i;
/** A number that ends a `snapshot` line. */
const LAST_NUMBER = /(?<=^snapshot\b.*\s)\d+(?=\s*(?:nowait\s*)?$)/i;
const DIGITS_PER_GROUP = 3;

/** Throws if a line has such a number. The error offers each way to write the line that is valid in a cluster of `servers`. */
export function refuseSplitNumber(line: Line, servers = MAX_SERVERS): void {
  const code = line.plain.slice(0, line.plain.length - line.comment.length).trimEnd();
  const found = splitAmount(line, code) ?? splitOption(code) ?? keptEntries(line, code);
  if (!found) return;
  const { word, asNumber, asServer } = found;
  const exists = asServer && asServer.id >= 1 && asServer.id <= servers;
  const readings = [asNumber ?? [], exists ? asServer.text : []].flat();
  const [one, other] = readings.filter((reading) => read(line, reading)?.repeatsServer === false);
  if (one && other) throw line.error('ambiguousNumber', { word, one, other });
  if (one) throw line.error('misreadNumber', { word, meant: one });
}

interface Doubt {
  word: string;
  /** The whole line if the word is one number. */
  asNumber?: string | undefined;
  /** The whole line if the word begins with a server. */
  asServer?: { id: number; text: string };
}

function splitAmount(line: Line, code: string): Doubt | undefined {
  const match = SPLIT_AMOUNT.exec(code);
  if (!match) return undefined;
  const [word, whole = '', sign = '', rest = ''] = match;
  const rewritten = (text: string) => replaced(code, match, text);
  const isThousands = rest.length === DIGITS_PER_GROUP && whole !== '0' && sign !== '。';
  const numbers = [...(isThousands ? [whole + rest] : []), ...(/\s/.test(sign) ? [] : [`${whole}.${rest}`])];
  const joined = numbers.map(rewritten).find((reading) => read(line, reading)?.hasAmount);
  if (!read(line, code)?.hasAmount) return joined ? { word, asNumber: joined } : undefined;
  // The line is valid with the first digits as a server. `disk 2 3 900ms` and `disk 2,900ms` have only that meaning.
  const isMixed = followsName(line, match.index);
  if (sign === ' ' ? !(joined && isMixed) : !(joined || isMixed)) return undefined;
  return { word, asNumber: joined, asServer: { id: Number(whole), text: rewritten(`${nameOf(line, whole)} ${rest}`) } };
}

function splitOption(code: string): Doubt | undefined {
  const match = SPLIT_OPTION.exec(code);
  return match ? { word: match[0], asNumber: replaced(code, match, `${match[1]}.${match[2]}`) } : undefined;
}

function keptEntries(line: Line, code: string): Doubt | undefined {
  const match = LAST_NUMBER.exec(code);
  if (!match || !followsName(line, match.index) || /\skeep\s/i.test(code)) return undefined;
  const [word] = match;
  const asServer = { id: Number(word), text: replaced(code, match, nameOf(line, word)) };
  return { word, asNumber: replaced(code, match, `keep ${word}`), asServer };
}

/** Whether only spaces stand between a position and a server that is not given by its number, as before `2` in `S1 2`. */
function followsName(line: Line, position: number): boolean {
  const before = line.tokens.findLast(({ from }) => from < position);
  if (!before || before === line.tokens[0] || /^\d+$/.test(before.word)) return false;
  const end = before.from + before.word.length;
  const isName = line.isServer(before.word) || before.word.toLowerCase() === 'leader';
  return isName && /^\s+$/.test(line.plain.slice(end, position));
}

/** The name of the server that a number gives. Beside names such as `n0`, a number gives none, and stays as it is. */
const nameOf = (line: Line, id: string): string =>
  line.isServer(id) ? quotedIfNeeded(line.names[Number(id) - 1] ?? `S${id}`) : id;

const replaced = (code: string, { 0: word, index }: RegExpExecArray, text: string): string =>
  code.slice(0, index) + text + code.slice(index + word.length);

/** Reads another text in the place of a line. The result is `undefined` if the parser refuses that text. */
function read({ number, names }: Line, text: string): { hasAmount: boolean; repeatsServer: boolean } | undefined {
  const other = new Line(number, text, [...names]);
  try {
    const servers = serversOf(readCommand(other));
    return { hasAmount: other.hasAmount, repeatsServer: new Set(servers).size < servers.length };
  } catch {
    return undefined;
  }
}
