// Advice for commands that are not separated as the text form requires.

import type { RaftError } from '../../../engine/error.js';
import { isAction } from '../outline.js';
import { BUTTON_COMMANDS } from '../parser/buttons.js';
import { readCommand } from '../parser/commands.js';
import { Line, QUOTE } from '../parser/line.js';
import type { Script } from '../script.js';

const ACTIONS = [...BUTTON_COMMANDS, 'elect', 'split-vote', 'append', 'drop', 'hold', 'deliver', 'rule'].join('|');
/** A text in quotes, or what people write between two commands. */
const SEPARATOR = new RegExp(
  String.raw`(${QUOTE.source})|(?:(?:[,，、;；&+]|\b(?:and|then)\b|然后)\s*){1,3}(?=(?:${ACTIONS})\b)`,
  'gi',
);
const STARTS_COMMAND = new RegExp(`^(then|然后|${ACTIONS})$`, 'i');
const ROLE = /^(as|learners?|voters?)$/i;

/** The error with advice, if the line is several valid commands. `names` are the servers before this line. */
export function withSeparatorAdvice(
  error: RaftError,
  line: Line,
  names: string[],
  isInButton: boolean,
): RaftError | undefined {
  const code = line.text.slice(0, line.text.length - line.comment.length);
  const parts = code
    .replace(SEPARATOR, (_, quoted) => quoted ?? '\n')
    .split('\n')
    .map((part) => part.trim());
  const [, second] = parts;
  if (!second) return undefined;
  try {
    for (const part of parts) readCommand(new Line(line.number, part, names));
  } catch {
    return undefined;
  }
  const { word } = Object(error.details);
  return isInButton
    ? line.error('joinedInButton', { meant: parts.join('; ') }, word)
    : line.error('joinedInScript', { second }, word);
}

/** Where `add` or `change` takes a word of the text form for a new name. Quotes show that a name is meant. */
export function keywordsAsNames(added: readonly string[], line: Line, isInButton: boolean): string[] {
  const word = added.find((name) => (STARTS_COMMAND.test(name) || ROLE.test(name)) && !line.quoted.includes(name));
  if (!word) return [];
  const separate = isInButton ? 'put ; between commands' : 'give each command its own line';
  const advice = ROLE.test(word) ? 'to add a learner, write "add NAME as learner"' : separate;
  return [`"${word}" is read as the name of a new server; ${advice}, or quote the name to keep it`];
}

/** Where an action is indented below a button, as if it were one of its commands. */
export function wrappedButtons(text: string, { buttons = [], statements }: Script): string[] {
  const lines = text.split(/\r\n?|\n/);
  return buttons.flatMap(({ line, label }) => {
    const own = lines[line - 1] ?? '';
    const next = lines.findIndex((one, at) => at >= line && !/^\s*(#|\/\/|$)/.test(one));
    const isIndented = (lines[next] ?? '').search(/\S/) > own.search(/\S/);
    // In an attribute, the first line often lacks the indentation of the others.
    const seemsWrapped = isIndented && (line > 1 || /[;；,，]\s*$/.test(own));
    return seemsWrapped && statements.some((one) => one.line === next + 1 && isAction(one.type))
      ? `line ${next + 1}: this line is part of the script, not of the button "${label}"; move it to the button's line, or remove its indentation`
      : [];
  });
}
