// The steps of a built-in recorded run, rearranged so that gzip makes them about half as large.
//
// All values of one field go into one column, and the columns are listed in the order of their first use. A value is written as
// its form, or as the position of that form among the column's earlier ones. Numbers have columns of their own.
//
// This layout is private to a build. Files have the format of docs/reference/recorded-runs.md.

type Json = string | number | boolean | null | Json[] | { [key: string]: Json };
/** The keys of an object, where 0 stands for a growing id; an array's length; `{}` for a number; or the value itself. */
type Form = (string | 0)[] | { length?: number } | string | boolean | null;
export type Columns = (Form | number)[][];

/** Objects whose keys are ids that keep growing. */
const TABLE = /\.(messages|entries|retained|operations)$/;
/** These are written relative to the time of their step. */
const TIME = /(?<!timeout|Latency)Ms$/;
/** These are written relative to their previous value. */
const COUNTER = /(ndex|Applied|Out|\.id|\.message|#)$/;

const rounded = (ms: number): number => Math.round(ms * 1_000) / 1_000;
/** Servers share their columns. */
const columnOf = (path: string): string => path.replace(/\d+/g, '');

/** Returns a function that is given the path of a number, and a function from what is expected there to the number itself. */
function predictor(): (path: string, actual: (expected: number) => number) => number {
  const last = new Map<string, number>();
  return (path, actual) => {
    const number = actual(last.get(TIME.test(path) ? '..timeMs' : path) ?? 0);
    if (path === '..timeMs' || COUNTER.test(path)) last.set(path, number);
    return number;
  };
}

/** Numbers must have at most three decimals. */
export function toColumns(steps: Json[]): Columns {
  const columns = new Map<string, Columns[number]>();
  const forms = new Map<string, string[]>();
  const predict = predictor();
  const listIn = <T>(lists: Map<string, T[]>, path: string): T[] => {
    const list = lists.get(columnOf(path)) ?? [];
    lists.set(columnOf(path), list);
    return list;
  };
  const writeNumber = (path: string, number: number) =>
    predict(path, (expected) => {
      listIn(columns, `${path}=`).push(rounded(number - expected));
      return number;
    });
  const writeForm = (path: string, form: Form) => {
    const known = listIn(forms, path);
    const position = known.indexOf(JSON.stringify(form));
    if (position < 0) known.push(JSON.stringify(form));
    listIn(columns, path).push(position < 0 ? form : position);
  };
  const write = (path: string, value: Json): void => {
    if (typeof value === 'number') {
      writeForm(path, {});
      writeNumber(path, value);
    } else if (typeof value !== 'object' || value === null) writeForm(path, value);
    else if (Array.isArray(value)) {
      writeForm(path, { length: value.length });
      for (const item of value) write(`${path}.`, item);
    } else {
      const formOf = (key: string) => (TABLE.test(path) && /^[1-9]\d*$/.test(key) ? 0 : key);
      writeForm(path, Object.keys(value).map(formOf));
      for (const [key, field] of Object.entries(value)) {
        write(`${path}.${formOf(key)}`, field);
        if (formOf(key) === 0) writeNumber(`${path}${field === null}#`, Number(key));
      }
    }
  };
  write('', steps);
  return [...columns.values()];
}

export function fromColumns(columns: Columns): Json {
  const open = new Map<string, { items: Iterator<Form | number>; forms: Form[] }>();
  const predict = predictor();
  const columnAt = (path: string) => {
    const column = open.get(columnOf(path)) ?? { items: (columns[open.size] ?? []).values(), forms: [] };
    open.set(columnOf(path), column);
    return column;
  };
  const readNumber = (path: string) =>
    predict(path, (expected) => rounded(expected + columnAt(`${path}=`).items.next().value));
  const read = (path: string): Json => {
    const { items, forms } = columnAt(path);
    const item: Form | number = items.next().value;
    const form = forms[typeof item === 'number' ? item : forms.push(item) - 1] as Form;
    if (typeof form !== 'object' || form === null) return form;
    if (form.length === undefined) return readNumber(path);
    if (!Array.isArray(form)) return Array.from({ length: form.length }, () => read(`${path}.`));
    return Object.fromEntries(
      form.map((key) => {
        const field = read(`${path}.${key}`);
        return [key === 0 ? readNumber(`${path}${field === null}#`) : key, field];
      }),
    );
  };
  return read('');
}
