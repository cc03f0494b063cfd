// Reads the names at the end of a membership line: `promote u giving Cu`, or `change a u v via C01 giving C1`.

import { type Line, normalName, QUOTE } from './line.js';

export interface GivenNames {
  /** The name of the configuration that the line leads to. */
  giving?: string;
  /** The name of the joint configuration on the way there. */
  via?: string;
}

/** What a line can name. Only a line with a list of servers can mistake a name for one more server. */
export interface Naming {
  words: readonly (keyof GivenNames)[];
  list?: 'known' | 'new';
}

/** What people try in the place of `giving`. */
const GUESSES = 'as|named|called';
/** Unlike other words, a name may have commas and brackets, as `C_old,new` does. */
const LAST_CLAUSE = new RegExp(
  String.raw`(?<=[\s,])(giving|via|${GUESSES})\s+(${QUOTE.source}|[^\s;]*[^\s,、;。])[\s,、;。]*$`,
  'di',
);
const LAST_NOWAIT = /[\s,]nowait[\s,、;。]*$/i;
const WHOLE_QUOTE = new RegExp(`^(?:${QUOTE.source})$`);

/** Takes the names off the end of a line, and leaves a `nowait` among them. Servers may be called `giving` or `via` too. */
export function takeNames(line: Line, naming: Naming): GivenNames {
  const names: GivenNames = {};
  let rest = line.plain.slice(0, line.plain.length - line.comment.length);
  for (;;) {
    rest = rest.replace(LAST_NOWAIT, ' ');
    const clause = LAST_CLAUSE.exec(rest);
    const [, typed = '', written = ''] = clause ?? [];
    const word = typed.toLowerCase();
    // The first word is always a server.
    if (!clause || clause.index <= line.position || !isClause(line, word, written, naming)) break;
    const [from = 0, end = 0] = clause.indices?.[2] ?? [];
    const name = WHOLE_QUOTE.test(written) ? line.text.slice(from + 1, end - 1) : written;
    if (word !== 'giving' && word !== 'via') {
      const meant = `${line.text.slice(0, clause.index)}giving${line.text.slice(clause.index + word.length, end)}`;
      throw line.error('nameNeedsGiving', { word: typed, meant, suggestion: 'giving' });
    }
    if (!naming.words.includes(word))
      throw line.error('viaWithoutJoint', { name: written, suggestion: 'giving' }, typed);
    if (word in names) throw line.error('setTwice', { word });
    names[word] = configurationName(line, name);
    line.drop({ from: clause.index, end });
    rest = rest.slice(0, clause.index);
  }
  refuseUnquotedName(line, naming);
  return names;
}

/** Whether the last two words are a clause with a name. Otherwise they are servers, or a role. */
function isClause(line: Line, word: string, name: string, { list }: Naming): boolean {
  if (/^(giving|via|nowait)$/i.test(name)) return false;
  // A plain word after `as` is a role, such as `observer`, and the line's own reader knows which roles exist.
  if (word === 'as' && /^(an?|[a-z][a-z-]{2,}\.?)$/i.test(name)) return false;
  if (!list) return true;
  const isServer = line.isServer(name) || name.toLowerCase() === 'leader';
  // Where servers have names, `change` adds each one that it does not know yet.
  if (list === 'known' || line.names.length === 0) return !(line.isServer(word) && isServer);
  const isListed = isServer && line.remaining.filter((one) => one === name.toLowerCase()).length > 1;
  return isListed || !line.isServer(word);
}

/** Throws if several words follow `giving` or `via`, and none of them is a server. */
function refuseUnquotedName(line: Line, { words }: Naming): void {
  const all = line.unread.filter((one) => one.toLowerCase() !== 'nowait');
  const at = all.findLastIndex((one) => words.some((word) => word === one.toLowerCase()));
  const name = all.slice(at + 1);
  const isOther = (one: string) => line.isServer(one) || /^(as|at|to|leader)$/i.test(one);
  if (at > 0 && name.length > 1 && !line.isServer(all[at] ?? '') && !name.some(isOther))
    throw line.error('configurationNeedsQuotes', { meant: `${all[at]} "${name.join(' ')}"` }, all[at]);
}

/** The name of a setting's line, which is the rest of it. */
export function readLastName(line: Line): string {
  if (line.isAtQuote) return configurationName(line, line.word());
  if (!line.next || line.hasCursor) throw line.unexpected();
  const name = line.plain.slice(line.position, line.plain.length - line.comment.length).replace(/[\s,、;。]+$/, '');
  if (/\s/.test(name)) throw line.error('configurationNeedsQuotes', { meant: `"${name}"` });
  line.skip();
  return configurationName(line, name);
}

function configurationName(line: Line, written: string): string {
  const name = normalName(written).replace(/ +/g, ' ').trim();
  if (!name) throw line.error('incompleteLine', { example: 'promote S4 giving C1' });
  return name;
}
