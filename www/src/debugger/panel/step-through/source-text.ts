// What Step through reads from the text of raft-core, which rustfmt has formatted.

import type { Fields, Value } from '../../debug-engine/rust-value.js';
import { isCompound, type Part } from './changes.js';

/** The function that contains a line. Lines count from 1. */
export function functionAround(source: string, line: number): { lines: string[]; firstLine: number } {
  const lines = source.split(/\r?\n/);
  const start = Math.max(
    0,
    lines.findLastIndex((text, i) => i < line && /^ *(pub\S* )?(const )?fn /.test(text)),
  );
  const end = lines.indexOf(`${/^ */.exec(lines[start] ?? '')?.[0]}}`, line - 1);
  return { lines: lines.slice(start, Math.max(line, end + 1)), firstLine: start + 1 };
}

const STRING_OR_COMMENT = /"(\\.|[^"\\])*"|\/\/.*/g;
const PATTERN = /\blet [^=]*=|\bfor .*? in\b/g;
const CLOSURE_PARAMETERS = /(?<=[( ])\|[^| ][^|]*\|/g;
/** A variable and its fields. It is no method, macro, module or label of a field. */
const PATH = /(?<!\w|::|[^.]\.)[a-z_]\w*(\.\w+)*\b(?![(:!])/g;

/** Whether a line binds a name, in `let`, `for` or an arm of `match`. */
export const declares = (code: string, name: string): boolean =>
  [...(code.match(PATTERN) ?? []), /.*=>/.exec(code)?.[0] ?? ''].some((text) => text.split(/\W+/).includes(name));

/** The variables and fields that a line uses, such as `self.current_term`. Those with a simple value come first. */
export function namesOn(code: string, values: Fields): Part[] {
  const used = code.replace(STRING_OR_COMMENT, '').replace(PATTERN, '');
  const shadowed = used.match(CLOSURE_PARAMETERS)?.join().split(/\W+/) ?? [];
  const parts = (used.match(PATH) ?? [])
    .map((path) => path.split('.'))
    .flatMap((names) => (shadowed.includes(names[0] ?? '') ? [] : (resolve(names, values) ?? [])))
    .filter(({ path }, i, all) => path !== 'self' && all.findIndex((other) => other.path === path) === i);
  return parts.sort((a, b) => Number(isCompound(a.value)) - Number(isCompound(b.value)));
}

/** Follows a path as far as the value has fields. A newtype has none, since it is shown as its content. */
function resolve(names: string[], values: Fields): Part | undefined {
  // A closure captures single fields, as variables with names like `self.id`.
  let length = names.findLastIndex((_, i) => Object.hasOwn(values, names.slice(0, i + 1).join('.'))) + 1;
  let value: Value = values[names.slice(0, length).join('.')] ?? null;
  for (const name of names.slice(length)) {
    if (!isCompound(value) || Array.isArray(value) || !Object.hasOwn(value, name)) break;
    value = value[name] ?? null;
    length++;
  }
  const path = names.slice(0, length).join('.');
  return value === null ? undefined : { name: path, path, value };
}
