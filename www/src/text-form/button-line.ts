// Splits a `button` line. It imports nothing, since a figure shows the labels before it has the parser.

const START = /^[\s\u200b]*button\b/i;
export const BUTTON = /^[\s\u200b]*button\s*(?:["“”]([^"“”]*)["“”]|['‘’](.*?)['‘’]|「([^」]*)」)\s*[:：](.*)$/is;
/** A comment, or the text up to the next semicolon that is not in quotes. */
export const PART =
  /(?:#|\/\/).*|(?:["“”][^"“”]*["“”]|(?<![^\s=])['‘’][^'‘’]*['‘’]|「[^」]*」|(?!\s(?:#|\/\/))[^;；])+/gs;

export interface ButtonLine {
  label: string;
  /** Its commands, as written. */
  lines: string[];
}

export const isButtonLine = (line: string): boolean => START.test(line);

/** `undefined` if the line has no label in quotes, or no colon after it. */
export function splitButton(line: string): ButtonLine | undefined {
  const [, double, single, corner, rest = ''] = BUTTON.exec(line) ?? [];
  const label = (double ?? single ?? corner)?.trim();
  const lines = (rest.match(PART) ?? []).map((part) => part.trim()).filter((part) => !/^(#|\/\/|$)/.test(part));
  return label ? { label, lines } : undefined;
}

/** Whether one of these buttons can change the membership. */
export const changeMembership = (buttons: readonly ButtonLine[]): boolean =>
  buttons.some(({ lines }) => lines.some((line) => /^(add|remove|promote|demote|change)\b/i.test(line)));

export const buttonsIn = (text: string): ButtonLine[] =>
  text.split(/[\r\n]/).flatMap((line) => splitButton(line) ?? []);
