// The JavaScript form of a value of Rust.

/**
 * - `null`: not written yet, or out of scope.
 * - A string is shown as it is: a variant without fields (`None`), text in its quotes (`“x”`), a type that cannot be read
 *   (`<Lcg64Xsh32>`), or the note that something was cut (`… 12 more`).
 * - An array is a sequence or a tuple.
 * - Any other object is a struct or a variant with fields. Its class has the Rust name.
 */
export type Value = null | boolean | number | bigint | string | Value[] | Fields;

export interface Fields {
  [name: string]: Value;
}

/** `Some(x)` and `None`, in the form in which the values have them. */
export const OPTION = { Some: (value: unknown): unknown => value, None: 'None' };

export function kindOf(value: Value): 'unset' | 'scalar' | 'list' | 'struct' {
  if (value === null) return 'unset';
  if (typeof value !== 'object') return 'scalar';
  return Array.isArray(value) ? 'list' : 'struct';
}

/** The name of a struct or of a variant. */
export const typeNameOf = (fields: Fields): string => Object.getPrototypeOf(fields).constructor.name;

/** The prototype of every struct's prototype. */
export const STRUCT: object = {};

const classes = new Map<string, new () => Fields>();

/** An empty object that a debugger shows under `name`. */
export function createStruct(name: string): Fields {
  let Struct = classes.get(name);
  if (!Struct) {
    Struct = Object.defineProperty(class {}, 'name', { value: name }) as new () => Fields;
    Object.setPrototypeOf(Struct.prototype, STRUCT);
    classes.set(name, Struct);
  }
  return new Struct();
}

/** A value on one line. The parts that begin after `room` characters become an ellipsis. */
export function preview(value: Value, room: number): string {
  if (typeof value !== 'object' || value === null) return value === null ? '?' : String(value);
  const isList = Array.isArray(value);
  const name = isList ? '' : typeNameOf(value);
  const isTuple = isList || '0' in value;
  const parts: string[] = [];
  let left = room - name.length;
  for (const [key, part] of Object.entries(value)) {
    if (left <= 0) {
      parts.push('…');
      break;
    }
    const label = isTuple ? '' : `${key}: `;
    const text = label + preview(part, left - label.length);
    parts.push(text);
    left -= text.length + 2;
  }
  // A debugger's long list has holes where its items were not read.
  if (isList && value.length > 0 && !Object.hasOwn(value, 0)) parts.unshift('…');
  if (isList && value.length > 0 && !Object.hasOwn(value, value.length - 1) && parts.at(-1) !== '…') parts.push('…');
  const inner = parts.join(', ');
  return isList ? `[${inner}]` : isTuple ? `${name}(${inner})` : `${name} { ${inner} }`;
}
