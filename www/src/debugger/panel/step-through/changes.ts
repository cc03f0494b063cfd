// The parts of a traced line's values, and how they differ from those of an earlier line.

import { type Fields, typeNameOf, type Value } from '../../debug-engine/rust-value.js';

/** A variable, or a part of one, that differs. `undefined`: it does not exist on that side. */
export interface Change {
  /** Such as `self.log.entries[2]`. */
  path: string;
  from: Value | undefined;
  to: Value | undefined;
}

export const isCompound = (value: Value | undefined): value is Value[] | Fields =>
  typeof value === 'object' && value !== null;

/** A variable, a field or an element. A note on what was cut has no name. */
export interface Part {
  name: string;
  path: string;
  value: Value;
}

const isNote = (value: Value | undefined): boolean => typeof value === 'string' && value.startsWith('…');

/** How many elements a long log lacks at its start. A note stands in their place. */
const skippedOf = (value: Value[] | Fields): number =>
  Array.isArray(value) && isNote(value[0]) ? Number(/(\d+) earlier$/.exec(String(value[0]))?.[1] ?? 0) : 0;

export function partsOf(value: Value[] | Fields, path: string): Part[] {
  if (!Array.isArray(value))
    return Object.entries(value).map(([name, part]) => ({ name, path: `${path}.${name}`, value: part }));
  const offset = Math.max(0, skippedOf(value) - 1);
  return value.map((part, i) => ({
    name: isNote(part) ? '' : `${offset + i}`,
    path: `${path}[${offset + i}]`,
    value: part,
  }));
}

/** The smallest parts that differ. A variable that has gone out of scope has not changed. */
export function changesBetween(before: Fields, after: Fields): Change[] {
  return Object.entries(after).flatMap(([name, to]) =>
    to === null ? [] : compare(name, before[name] ?? undefined, to),
  );
}

function compare(path: string, from: Value | undefined, to: Value | undefined): Change[] {
  // What was cut is unknown.
  if (isNote(from) || isNote(to)) return [];
  if (!isCompound(from) || !isCompound(to) || typeNameOf(from as Fields) !== typeNameOf(to as Fields))
    return from === to ? [] : [{ path, from, to }];
  const skipped = Math.max(skippedOf(from), skippedOf(to));
  const byPath = (value: Value[] | Fields) =>
    new Map(partsOf(value, path).flatMap((part) => (Number(part.name) < skipped ? [] : [[part.path, part.value]])));
  const [old, now] = [byPath(from), byPath(to)];
  return [...new Set([...old.keys(), ...now.keys()])].flatMap((part) => compare(part, old.get(part), now.get(part)));
}

/** Whether `path` is `outer` or a part of it. */
export const isWithin = (path: string, outer: string): boolean =>
  path === outer || path.startsWith(`${outer}.`) || path.startsWith(`${outer}[`);
