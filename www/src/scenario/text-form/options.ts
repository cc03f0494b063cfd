// The option lines of a text. This file imports only the keywords, since it loads with an element's script.

import { anyKeyword, CAPTION_SIGN, keywordsOf } from './keywords.js';

const OPTION = new RegExp(String.raw`^(${anyKeyword('option', 'flag')})(?:\s*[:=]\s*|\s+|$)(.*)`, 'i');
const FLAGS = keywordsOf('flag');
const NO_ACTION = anyKeyword('setting', 'givenLog', 'check', 'highlight', 'note', 'button');
/** For a line that is no option. */
const ACTION = new RegExp(`^(?!${NO_ACTION})[a-z]`, 'i');
const CAPTION = new RegExp(String.raw`^\s*${CAPTION_SIGN}\s*\S`);
const GIVEN_LOG = new RegExp(String.raw`^\s*${anyKeyword('givenLog')}\b`, 'i');
const BUTTON = new RegExp(String.raw`^[\s\u200b]*${anyKeyword('button')}\b`, 'i');
/** A name in quotes. The option `hide` has underscores for its spaces. */
const QUOTED = /["“'‘][^"“”'‘’]*["”'’]/g;
/** Lines are tested one by one: over a whole text, `^\s*` takes quadratic time in a run of blank lines. */
const linesOf = (text: string): string[] => text.split(/[\r\n]/);
const hasLine = (text: string, start: RegExp): boolean => linesOf(text).some((line) => start.test(line));
const hasButton = (text: string): boolean => hasLine(text.normalize('NFKC'), BUTTON);

/** The option lines of a text in the text form, as attributes of a figure. */
export function optionsIn(text: string): Record<string, string> {
  const options: Record<string, string> = {};
  // In the order of the text: `>` for a caption, `r` for a rule that is switched, and `a` for any other action.
  let order = '';
  for (const line of linesOf(text.normalize('NFKC'))) {
    const joined = /^\s*hide\b/i.test(line) ? line.replace(QUOTED, (name) => name.replaceAll(' ', '_')) : line;
    const code = joined.replace(/(^|\s)(#|\/\/).*|["“”'‘’\u200b]/g, '').replace(/[,、;。]/g, ' ');
    const [, word, written = ''] = OPTION.exec(code.trim()) ?? [];
    const name = word?.toLowerCase();
    const keepsCase = name === 'id' || name === 'lang' || name === 'recorded' || name === 'hide';
    const value = (keepsCase ? written : written.toLowerCase()).replace(/\s+/g, ' ');
    if (CAPTION.test(line)) order += '>';
    else if (!name && ACTION.test(code.trim())) order += 'a';
    else if (name === 'rule' && / o/.test(value.replace('=', ' '))) order += 'r';
    if (name && FLAGS.includes(name)) {
      if (!/^(off|no|false)$/.test(value)) options[name] = '';
    } else if (name === 'show') options[name] = value;
    else if (name === 'hide') {
      // As for `allow`, several lines add up, and a string of a JSON text is none.
      if (!/^\s*"/.test(line)) options[name] = `${options[name] ?? ''} ${value}`.trim();
    } else if (name === 'allow') {
      // In quotes, it is a string of a JSON text. Several lines add up.
      if (!/^\s*"/.test(line))
        options[name] = name in options ? [options[name], value].map((one) => one || 'crash write').join(' ') : value;
    }
    // `rule pre-vote off` belongs to the scenario.
    else if (name && (name !== 'rule' || /^o(n|ff)$/.test(value))) options[name] = value.replace(/ |(?<=\d ?)px$/g, '');
  }
  if (hasButton(text)) options.allow ??= 'buttons';
  // The history that leads to given logs has no captions. Where all actions precede caption 1, a start there has nothing to play.
  if (hasLine(text, GIVEN_LOG) && /^[^\S\r\n]*[>＞》]\s*\S/m.test(text))
    options.start ??= /^r*a[ar]*>+$/.test(order) ? 'logs' : '1';
  return options;
}

/** The option lines of a text from `src` or `load()`. Those that choose the run are left to the parser. */
export function optionsInFile(text: string): Record<string, string> {
  const { scenario: _scenario, variant: _variant, rule: _rule, recorded: _recorded, ...options } = optionsIn(text);
  return options;
}

/** Whether a text has no line besides options and comments, so that the built-in `scenario` plays unchanged. */
export const hasOnlyOptions = (text: string): boolean =>
  !hasButton(text) &&
  linesOf(text).every((line) => /^\s*(#(?!v\d)|\/\/|$)/.test(line) || Object.keys(optionsIn(line)).length > 0);
