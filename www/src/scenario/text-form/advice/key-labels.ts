// The warning for `append x bar`, which adds a label and does not change x.

import { Line, quotedIfNeeded } from '../parser/line.js';
import type { Command, Script } from '../script.js';

/** Warns of each label without quotes whose first word is a key of the text. `lines` are the written lines, by their numbers. */
export function keysAsLabels({ statements, buttons = [] }: Script, lines: ReadonlyMap<number, string>): string[] {
  const keys = new Set([...statements, ...buttons.flatMap(({ commands }) => commands)].map(keyOf));
  return statements.flatMap((statement) => {
    const { line } = statement;
    const label = labelOf(statement);
    if (label === undefined) return [];
    const [key = '', ...rest] = label.split(' ');
    if (!keys.has(key) || hasQuotes(line, lines.get(line) ?? '')) return [];
    const meant = `append ${key} += ${quotedIfNeeded(rest.join(' ') || 'text')}`;
    return `line ${line}: this line adds an entry labelled "${label}", and does not change ${key}; put the label in quotes, or to extend ${key}, write: ${meant}`;
  });
}

const labelOf = (command: Command): string | undefined =>
  command.type === 'write' && command.verb === 'append' ? command.key : undefined;

function keyOf(command: Command): string | undefined {
  const subject = 'fact' in command ? command.fact : command;
  return 'key' in subject && labelOf(command) === undefined ? String(subject.key) : undefined;
}

function hasQuotes(number: number, written: string): boolean {
  const line = new Line(number, written.replaceAll('\u200b', ''));
  line.word();
  return line.isAtQuote;
}
