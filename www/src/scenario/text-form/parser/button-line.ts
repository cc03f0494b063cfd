// Splits a `button` line. It imports nothing, since a figure shows the labels before it has the parser.

const START = /^[\s\u200b]*[bｂ][uｕ][tｔ]{2}[oｏ][nｎ](?![\wａ-ｚ])/i;
/** Opening quotes, and those that close them. */
const QUOTES = [
  ['"“”＂„', '"“”＂'],
  ["'‘’＇‚", "'‘’＇"],
  ['「', '」'],
  ['『', '』'],
  ['«»‹›', '«»‹›'],
];
const COLON = '[:：](?!=)';
/** The first match counts. Before a colon, a label may have quotes of its own. */
const LABELS = [
  '["“”]([^"“”]*)["“”]\\s*[:：]',
  "['‘’](.*?)['‘’]\\s*[:：]",
  ...QUOTES.map(([open, close]) => `[${open}](.*?)[${close}]\\s*${COLON}`),
  ...QUOTES.map(([open, close]) => `[${open}](.*?)[${close}](?=\\s|$|(?<=[”」』])[a-z])`),
  `([^\\s:：${QUOTES.flat().join('')}][^:：]*)${COLON}`,
];
/** A button line up to its commands. */
export const BUTTON_HEAD = new RegExp(`${START.source}\\s*(?:${LABELS.join('|')})`, 'is');
/** A comment, or the text up to the next semicolon that is not in quotes. */
export const PART =
  /(?:#|\/\/).*|(?:["“”][^"“”]*["“”]|(?<![^\s=])['‘’][^'‘’]*['‘’]|「[^」]*」|(?!\s(?:#|\/\/))[^;；])+/gs;

export interface ButtonLine {
  label: string;
  /** Its commands, as written. */
  lines: string[];
}

export const isButtonLine = (line: string): boolean => START.test(line);

/** `undefined` if the line has no label. */
export function splitButton(line: string): ButtonLine | undefined {
  const [head = '', ...labels] = BUTTON_HEAD.exec(line) ?? [];
  const label = labels.join('').trim();
  const rest = line.slice(head.length);
  const lines = (rest.match(PART) ?? []).map((part) => part.trim()).filter((part) => !/^(#|\/\/|$)/.test(part));
  return label ? { label, lines } : undefined;
}

/** The comment of a button's line up to its first semicolon, if it follows a command and begins like `#2`. Otherwise it is empty. */
export function hashWordsAfterCommands(line: string): string {
  const rest = line.replace(BUTTON_HEAD, '');
  const last = [...rest.matchAll(PART)].at(-1);
  if (!last || !/^#\S/.test(last[0]) || /[;；]\s*$/.test(rest.slice(0, last.index))) return '';
  return last[0].replace(/[;；].*/s, '');
}

/** Whether one of these buttons can change the membership. */
export const changeMembership = (buttons: readonly ButtonLine[]): boolean =>
  buttons.some(({ lines }) => lines.some((line) => /^(add|remove|promote|demote|change)\b/i.test(line)));

export const buttonsIn = (text: string): ButtonLine[] =>
  text.split(/[\r\n]/).flatMap((line) => splitButton(line) ?? []);
