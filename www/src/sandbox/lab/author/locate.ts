import type { SyntaxNode } from '@lezer/common';
import { parser } from '@lezer/json';

/** Keys and indices, from the outermost one on. */
export type Path = readonly string[];

export interface Place {
  from: number;
  to: number;
}

/** Finds positions in a JSON text, even an invalid one. */
export class Places {
  readonly #text: string;
  readonly #root: SyntaxNode;
  /** The first syntax error. */
  readonly error: Place | null;

  constructor(text: string) {
    this.#text = text;
    this.#root = parser.parse(text).topNode;
    this.error = firstError(this.#root, text);
  }

  /** The position of a field's name or an item's start. If the path does not exist, that of its deepest existing part. */
  of(path: Path): Place {
    let at = this.#root.firstChild;
    let place = at ? start(at) : { from: 0, to: Math.min(1, this.#text.length) };
    for (const key of path) {
      const found = at && (at.name === 'Array' ? item(at, Number(key)) : this.#property(at, key));
      if (!found) break;
      place = found.name === 'Property' ? whole(found.firstChild ?? found) : start(found);
      at = found.name === 'Property' ? found.lastChild : found;
    }
    return place;
  }

  /** From 1. */
  lineOf({ from }: Place): number {
    let line = 1;
    for (let at = this.#text.indexOf('\n'); at !== -1 && at < from; at = this.#text.indexOf('\n', at + 1)) line++;
    return line;
  }

  /** Of duplicate fields, the last one counts. */
  #property(object: SyntaxNode, name: string): SyntaxNode | null {
    const all = object.name === 'Object' ? object.getChildren('Property') : [];
    return all.findLast((property) => this.#nameOf(property) === name) ?? null;
  }

  #nameOf(property: SyntaxNode): string | null {
    const { from, to } = property.firstChild ?? property;
    try {
      return JSON.parse(this.#text.slice(from, to)) as string;
    } catch {
      return null;
    }
  }
}

function firstError(root: SyntaxNode, { length }: string): Place | null {
  const cursor = root.cursor();
  while (!cursor.type.isError) {
    if (!cursor.next()) return null;
  }
  // An error node for a missing token is empty, so the next character is marked.
  const from = Math.min(cursor.from, Math.max(0, length - 1));
  return { from, to: Math.min(length, Math.max(cursor.to, from + 1)) };
}

/** Formats a path in the engine's notation: `script[3].do.server`. */
export function pathText(path: Path): string {
  return path.map((key, i) => (/^\d+$/.test(key) ? `[${key}]` : i === 0 ? key : `.${key}`)).join('');
}

/** Parses a path in the engine's notation. */
export function pathIn(text: string): Path {
  return text.match(/[^.[\]]+/g) ?? [];
}

function item(array: SyntaxNode, index: number): SyntaxNode | null {
  let at = array.firstChild;
  for (let left = index; at; at = at.nextSibling) {
    const isValue = /^(True|False|Null|Number|String|Object|Array)$/.test(at.name);
    if (isValue && left-- === 0) return at;
  }
  return null;
}

const whole = ({ from, to }: SyntaxNode): Place => ({ from, to });

/** Only the opening bracket of an object or array is marked. */
function start(node: SyntaxNode): Place {
  const isLong = node.name === 'Object' || node.name === 'Array';
  return isLong ? { from: node.from, to: node.from + 1 } : whole(node);
}
