// The error for a `#` that could be part of a key, a value or a label, as in `write job = deploy #2`.

import { Line, QUOTE } from './line.js';

/** The start of a comment that has no space after its sign. */
const HASH_WORD = /^#[^\s#]+/;
const QUOTED = new RegExp(`^(?:${QUOTE.source})$`);
/** The search for a corrected line reads at most this many candidates. */
const MAX_TRIALS = 200;

/** Reads a line, and throws if it is not valid. */
type Read = (line: Line) => unknown;

interface Trial {
  line: Line;
  isValid: boolean;
  /** A word with `#` that the author may have meant as text. That text may begin at any of `starts`. */
  doubt?: { word: string; at: number; starts: number[] };
}

/**
 * Throws if a number such as `#2` follows a key or a value without quotes, if any such word follows a label, or if the line
 * needs the word as text. The error gives the line with quotes.
 */
export function refuseHashWord(line: Line, read: Read): void {
  if (!/#\S/.test(line.plain)) return;
  const trial = tryLine(line, line.text, read);
  if (!trial.doubt) return;
  const { word, at, starts } = trial.doubt;
  const meant = corrected(trial, read, { trialsLeft: MAX_TRIALS });
  // If quotes do not help a line that is not valid, it has another mistake.
  if (!meant && !trial.isValid) return;
  throw line.error('hashWord', { word, meant: meant ?? withQuotes(line.text, starts[0] ?? at, at + word.length) });
}

function tryLine({ number, names }: Line, text: string, read: Read): Trial {
  const line = new Line(number, text, [...names]);
  let isValid = true;
  try {
    read(line);
  } catch {
    isValid = false;
  }
  const { from = 0, end = 0, isLabel = false } = line.texts.at(-1) ?? {};
  const at = line.plain.indexOf('#', end);
  const [word] = (at >= 0 && HASH_WORD.exec(line.plain.slice(at))) || [];
  if (!word) return { line, isValid };
  const followsText = /^\s+$/.test(line.plain.slice(end, at)) && !QUOTED.test(line.plain.slice(from, end));
  if (isValid && !(followsText && (isLabel || /^#\d/.test(word)))) return { line, isValid };
  return { line, isValid, doubt: { word, at, starts: followsText ? [from, at] : [at] } };
}

/** The valid line with the fewest words in quotes, so that its clauses and its comment stay outside them. */
function corrected({ line, isValid, doubt }: Trial, read: Read, budget: { trialsLeft: number }): string | undefined {
  if (!doubt) return isValid ? line.text : undefined;
  for (const start of doubt.starts)
    for (const { 0: word, index } of line.plain.slice(doubt.at).matchAll(/[^\s;]+/g)) {
      const end = doubt.at + index + word.length;
      if (budget.trialsLeft-- <= 0) return undefined;
      const trial = tryLine(line, withQuotes(line.text, start, end), read);
      const isOneText = trial.line.texts.findLast(({ from }) => from === start)?.end === end + '""'.length;
      // After the quotes, a further number would silently become a comment.
      const cutsText = trial.isValid && !trial.doubt && HASH_WORD.test(line.plain.slice(end).trimStart());
      const meant = isOneText && !cutsText && corrected(trial, read, budget);
      if (meant) return meant;
    }
  return undefined;
}

/** Puts a part of a line in the first kind of quotation marks that the part does not contain. */
function withQuotes(text: string, from: number, end: number): string {
  const part = text.slice(from, end);
  const quoted = [`"${part}"`, `'${part}'`].find((one) => QUOTED.test(one)) ?? `「${part}」`;
  return text.slice(0, from) + quoted + text.slice(end);
}
