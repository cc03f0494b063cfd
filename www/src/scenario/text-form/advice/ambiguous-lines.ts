// Errors for lines that are valid word by word, but have two readings.

import { excludedBy, VIEWS } from '../../presentation/figure.js';
import { optionsIn } from '../options.js';
import { inLine, QUOTE } from '../parser/line.js';
import { textError } from '../reasons.js';
import type { Statement } from '../script.js';

const FINAL_PUNCTUATION = /[.!?:;…。！？：；][\p{Pe}\p{Pf}"'*`]*$/u;
/** A name such as `commitIndex` or `n2` can begin a sentence. */
const LOWER_CASE_WORD = /^\p{Ll}+(?![\p{L}\d_])/u;
/** In Chinese, a Latin word in lower case can begin a sentence too. */
const CHINESE = /\p{Script=Han}/u;
const OPTION_AT_BRACKET = /^(\w+)[[({|]/;

/** Lines by their numbers. */
type Lines = ReadonlyMap<number, string>;

/** Throws if given logs seem to have one term per digit: no log has two entries, and the digits of each could be a log. */
export function refuseJoinedTerms(statements: readonly Statement[], lines: Lines): void {
  const logs = statements.flatMap((one) =>
    one.type === 'log' ? one.logs.map(({ terms }) => ({ line: one.line, word: terms.join(' ') })) : [],
  );
  const first = logs.find(({ word }) => word.length > 1);
  if (!first || !logs.every(({ word }) => /^1*2*3*4*5*6*7*8*9*$/.test(word))) return;
  const { line, word } = first;
  const written = lines.get(line)?.normalize('NFKC') ?? '';
  if (written.match(QUOTE)?.some((quoted) => quoted.slice(1, -1) === word)) return;
  const meant = written.replace(/(?<![\w-])\d+\b/g, (digits) => [...digits].join(' '));
  throw inLine(line, textError('logsRunTogether', { word, meant }), word);
}

/** Throws if an option line would have no effect, or names more views than it seems to. */
export function refuseAmbiguousOptions(lines: Lines): void {
  const values = new Map<string, string>();
  for (const [line, written] of lines) {
    const [, word = ''] = OPTION_AT_BRACKET.exec(written.normalize('NFKC')) ?? [];
    if (word.toLowerCase() in optionsIn(word)) {
      const meant = written.replace(/[\s[\]（）(){}|]+/g, ' ').trim();
      throw inLine(line, textError('bracketAfterOption', { word, meant }), word);
    }
    for (const [name, value] of Object.entries(optionsIn(written))) {
      if (name === 'show' && /^[^#/]*sequence\s+diagram/i.test(written))
        throw inLine(line, textError('sequenceDiagram', {}), 'diagram');
      const earlier = values.get(name) ?? value;
      values.set(name, value);
      if (earlier === value || name === 'allow' || name === 'hide') continue;
      const named = `${earlier} ${value}`.split(/\s+/);
      const canCombine = name === 'show' && !named.flatMap(excludedBy).some((view) => named.includes(view));
      const meant = `show ${VIEWS.filter((view) => named.includes(view)).join(' ')}`;
      throw inLine(line, canCombine ? textError('showTwice', { meant }) : textError('setTwice', { word: name }), name);
    }
  }
}

/** Throws if a sentence seems to go on in the next line, which would be a caption of its own. */
export function refuseWrappedCaptions(statements: readonly Statement[]): void {
  const captions = statements.filter((one) => one.type === 'caption');
  for (const [at, { line, text }] of captions.entries()) {
    const next = captions[at + 1];
    const mayBeComplete = FINAL_PUNCTUATION.test(text) || CHINESE.test(text);
    if (next?.line === line + 1 && LOWER_CASE_WORD.test(next.text) && !mayBeComplete)
      throw inLine(line, textError('wrappedCaption', { meant: `> ${text} ${next.text}` }));
  }
}
