// Fills the templates of the English catalog, as raft-sim/src/model/wording/template.rs does for the command line.

import { shownValue } from '../../util/shown-value.js';
import { ENGLISH } from '../catalog/english.js';
import { exactMs, kebabCase, percent, serverList } from './notation.js';

type Fields = Record<string, unknown>;
type Filler = (fields: Fields) => string;

type Tables = Record<string, Record<string, string> | undefined>;

const tables: Tables = ENGLISH;

/** The names in a table of the catalog. */
export const namesIn = (table: string): string[] => Object.keys(tables[table] ?? {});

const FORMATS: Record<string, ((value: never) => string) | undefined> = {
  ms: exactMs,
  percent,
  abs: (value: number) => plain(Math.abs(value)),
  previous: (value: number) => plain(Math.max(0, value - 1)),
  quoted: (value: string) => JSON.stringify(value),
  shown: shownValue,
  kebab: kebabCase,
  servers: (ids: number[]) => ids.map((id) => `S${id}`).join(', '),
  group: serverList,
  groups: (groups: number[][]) => groups.map(serverList).join(' | '),
};
const compiled = new Map<string, Filler>();

/** Fills a template with the fields of `data`. Throws a `TypeError` if the data lacks a field or names an unknown row. */
export function render(template: string, data: object): string {
  let filler = compiled.get(template);
  if (!filler) {
    filler = compile(template);
    compiled.set(template, filler);
  }
  return filler(data as Fields);
}

function compile(template = ''): Filler {
  const open = template.indexOf('{');
  if (open < 0) return () => template;
  const [tag, rest] = split(template.slice(open + 1), '}');
  const before = template.slice(0, open);
  const middle = placeholder(tag);
  const after = compile(rest);
  return (fields) => before + middle(fields) + after(fields);
}

function placeholder(tag: string): Filler {
  if (tag.startsWith('>')) return (fields) => row('Phrase', tag.slice(1), fields);
  const [head, branches] = split(tag, '?');
  if (branches !== undefined) {
    const [first, second] = split(branches, '|');
    const holds = condition(head);
    const yes = compile(first);
    const no = compile(second);
    return (fields) => (holds(fields) ? yes : no)(fields);
  }
  const [path, name] = split(tag, ':');
  const read = field(path);
  const format = name === undefined ? plain : FORMATS[name];
  if (format) return (fields) => format(read(fields) as never);
  return (fields) => {
    const value = read(fields);
    if (typeof value === 'string') return row(name, value, fields);
    if (typeof value !== 'object') return row(name, typeof value, fields);
    return row(name, plain((value as Fields).type ?? 'object'), value as Fields);
  };
}

function condition(text: string): (fields: Fields) => boolean {
  const [path, template] = split(text, '=');
  const read = field(path);
  const expected = compile(template);
  if (template !== undefined) return (fields) => `${read(fields)}` === expected(fields);
  return (fields) => {
    const value = read(fields) ?? false;
    return Array.isArray(value) ? value.length > 0 : value !== false;
  };
}

function row(table: string | undefined, name: string, fields: Fields): string {
  const template = tables[table ?? '']?.[name];
  if (typeof template !== 'string') throw new TypeError(`${name} is not a kind of ${table}`);
  return render(template, fields);
}

/** Splits at the first `sign` outside braces. */
function split(text: string, sign: string): [string, string?] {
  for (let at = 0, depth = 0; at < text.length; at++) {
    if (text[at] === sign && depth === 0) return [text.slice(0, at), text.slice(at + 1)];
    depth += Number(text[at] === '{') - Number(text[at] === '}');
  }
  return [text];
}

function field(path: string): (fields: Fields) => unknown {
  const [key, rest] = split(path, '.');
  if (rest === undefined) return (fields) => fields[key];
  const inner = field(rest);
  return (fields) => inner(fields[key] as Fields);
}

function plain(value: unknown): string {
  if (typeof value !== 'string' && !Number.isFinite(value)) throw new TypeError(`${value} is not text or a number`);
  return `${value}`;
}
