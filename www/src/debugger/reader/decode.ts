// Turns the bytes of a Rust value into a JavaScript value. It only reads memory.

import { createStruct, type Fields, kindOf, typeNameOf, type Value } from '../debug-engine/rust-value.js';
import { partialList, readOnly } from './live-values.js';
import type { Layout } from './table.js';

export const POINTER_BYTES = 4;

const MAX_ITEMS = 32;
const MAX_TEXT_BYTES = 200;
const MAX_DEPTH = 12;
/** The most parts that are decoded for one variable. */
const MAX_PARTS = 4000;

const UTF8 = new TextDecoder('utf-8', { ignoreBOM: true });

/** A value in memory. */
interface Place {
  type: Layout;
  at: number;
}

/** A value, and the position and content of each 32-bit word that it was decoded from. */
interface Reading {
  value: Value;
  positions: number[];
  words: number[];
}

export class Decoder {
  readonly #types: Layout[];
  readonly #isLive: boolean;
  /** Most lines change few variables, and comparing bytes is much faster than decoding them. */
  readonly #readings = new Map<number, Reading>();
  /** By their addresses. The simulator reads every node in every step, and few of their fields change. */
  readonly #nodeFields = new Map<number, Reading & { type: Layout }>();
  #reading: Reading = { value: null, positions: [], words: [] };
  #memory: Uint8Array = new Uint8Array();
  #words: Int32Array = new Int32Array();
  #depth = 0;
  #parts = 0;

  /** `ReaderOptions` describes `isLive`. */
  constructor(types: Layout[], isLive = false) {
    this.#types = types;
    this.#isLive = isLive;
  }

  variable(memory: Uint8Array, type: number, at: number): Value {
    if (memory !== this.#memory) this.#words = new Int32Array(memory.buffer);
    this.#memory = memory;
    const layout = this.#types[type];
    // All references to a struct share its object.
    if (this.#isLive && layout?.kind === 'pointer')
      return this.variable(memory, layout.item, (this.#words[at >>> 2] ?? -1) >>> 0);
    const key = at * this.#types.length + type;
    const known = this.#readings.get(key);
    if (known && this.#isCurrent(known)) return known.value;
    this.#parts = 0;
    this.#reading = { value: null, positions: [], words: [] };
    const value = this.#read(this.#place(type, at));
    this.#reading.value = this.#isLive ? readOnly(value, known?.value ?? null) : value;
    this.#readings.set(key, this.#reading);
    return this.#reading.value;
  }

  /** The values that were read so far are no longer updated. */
  clear(): void {
    this.#readings.clear();
  }

  #isCurrent({ positions, words }: Reading): boolean {
    const memory = this.#words;
    for (let i = 0; i < positions.length; i++) if (memory[positions[i] as number] !== words[i]) return false;
    return true;
  }

  #read(place: Place): Value {
    const isNested = place.type.kind === 'struct' || place.type.kind === 'enum';
    if (isNested && (this.#depth >= MAX_DEPTH || ++this.#parts > MAX_PARTS)) return '… cut';
    try {
      return this.#decode(place);
    } catch {
      // A variable that was moved can point anywhere.
      return `<${place.type.name}>`;
    }
  }

  #decode(place: Place): Value {
    const { type, at } = place;
    switch (type.kind) {
      case 'bool':
        return this.#integer(place) !== 0;
      case 'unsigned':
      case 'signed':
        return type.size === 0 ? '()' : this.#integer(place);
      case 'pointer':
        return this.#read(this.#target(place));
      case 'array':
        return this.#slice(this.#place(type.item, at), type.length);
      case 'constants':
        return type.names[String(this.#integer(place))] ?? `<${type.name}>`;
      case 'enum':
        return this.#enum(this.#variant(place));
      case 'struct':
        return this.#container(place) ?? this.#struct(place, type.isCore);
      default:
        return `<${type.name}>`;
    }
  }

  #struct(place: Place, isCore: boolean): Value {
    const { name } = place.type;
    const members = this.#members(place);
    const [first] = members;
    if (name.startsWith('(')) return members.map(([, member]) => this.#child(member));
    if (name.startsWith('{')) return '<closure>';
    if (!isCore && !name.startsWith('Range')) return `<${name}>`;
    if (!first) return name;
    if (members.length === 1 && first[0] === '0') return this.#read(first[1]);
    const fields = createStruct(name);
    const isNode = name === 'Node' && this.#isLive && this.#depth === 0;
    for (const [key, member] of members) fields[key] = isNode ? this.#nodeField(member) : this.#child(member);
    return fields;
  }

  #nodeField(place: Place): Value {
    const node = this.#reading;
    let field = this.#nodeFields.get(place.at);
    if (field?.type !== place.type || !this.#isCurrent(field)) {
      field = { type: place.type, value: null, positions: [], words: [] };
      this.#reading = field;
      field.value = this.#child(place);
      this.#reading = node;
      this.#nodeFields.set(place.at, field);
    }
    node.positions.push(...field.positions);
    node.words.push(...field.words);
    return field.value;
  }

  #enum(variant: Place): Value {
    const { name } = variant.type;
    const members = this.#members(variant).map(([key, member]) => [key, this.#child(member)] as const);
    const [first] = members;
    if (!first) return name;
    const [key, content] = first;
    if (name === 'Some' && content !== 'None') return content;
    // `Leader(Leadership { .. })` is shown as `Leader { .. }`, but `Err(NotLeader { .. })` keeps both names.
    const isFlat = members.length === 1 && key === '0' && kindOf(content) === 'struct';
    const type = this.#field(variant, key).type;
    if (
      isFlat &&
      (typeNameOf(content as Fields) === name || (type.kind === 'struct' && name !== 'Ok' && name !== 'Err'))
    )
      return Object.assign(createStruct(name), content);
    return Object.assign(createStruct(name), Object.fromEntries(members));
  }

  /** The content of a type whose fields say little. `undefined` for all other structs. */
  #container(place: Place): Value | undefined {
    const number = (...path: string[]) => Number(this.#integer(this.#field(place, ...path)));
    if (place.type.kind === 'struct' && place.type.fields[0]?.[0] === 'data_ptr')
      return this.#slice(this.#target(this.#field(place, 'data_ptr')), number('length'));
    switch (place.type.name) {
      case 'String':
        return this.#read(this.#field(place, 'vec'));
      case 'Vec':
        return this.#slice(this.#item(place, 0), number('len'));
      case 'VecDeque': {
        const [head, capacity] = [number('head'), number('buf', 'inner', 'cap')];
        return this.#list(number('len'), (i) => this.#child(this.#item(place, (head + i) % capacity)));
      }
      case 'Arc':
        if (this.#field(place, 'ptr', 'pointer').type.kind === 'pointer') return this.#read(this.#shared(place));
        return this.#slice(this.#shared(place), number('ptr', 'pointer', 'length'));
      case 'Payload': {
        const variant = this.#variant(this.#field(place, '0'));
        if (variant.type.name !== 'Inline') return this.#read(this.#field(variant, '0'));
        return this.#bytes(this.#field(variant, 'bytes').at, Number(this.#integer(this.#field(variant, 'len'))));
      }
      case 'Entries': {
        const variant = this.#variant(this.#field(place, '0'));
        const content = this.#members(variant).map(([, member]) => this.#child(member));
        return variant.type.name === 'Many' ? content[0] : content;
      }
      case 'SharedVec':
        return this.#sharedVec(place);
      case 'Log':
        return withIndices(
          this.#struct(place, true) as Fields,
          number('last_included_index') + number('entries', 'len'),
        );
      case 'Rules': {
        const off = number('off');
        const rule = this.#types.find(({ name }) => name === 'Rule');
        const names = Object.entries(rule?.kind === 'constants' ? rule.names : {});
        const switchedOff = names.flatMap(([bit, name]) => ((off >>> Number(bit)) & 1 ? [name] : []));
        return Object.assign(createStruct('Rules'), { switched_off: switchedOff, off });
      }
      default:
        return undefined;
    }
  }

  /** Its last items, because the end of a log matters most. */
  #sharedVec(place: Place): Value[] {
    const length = (vec: Place) => Number(this.#integer(this.#field(vec, 'len')));
    const lastOf = (vec: Place, count: number): Place[] => {
      const taken = Math.min(count, length(vec));
      return Array.from({ length: taken }, (_, i) => this.#item(vec, length(vec) - taken + i));
    };
    // A sealed chunk has more than `MAX_ITEMS` items, so the last one and the tail are enough.
    const groups = lastOf(this.#field(place, 'groups'), 1).map((group) => this.#shared(group));
    const tail = this.#members(this.#variant(this.#field(place, 'tail'))).map(([, chunk]) => chunk);
    const chunks = [...groups.flatMap((group) => lastOf(group, 1)), ...tail];
    const all = chunks.flatMap((chunk) => lastOf(this.#shared(chunk), MAX_ITEMS));
    const shown = all.slice(Math.max(0, all.length - Math.min(length(place), MAX_ITEMS)));
    const items = shown.map((item) => this.#child(item));
    const omitted = length(place) - items.length;
    if (omitted <= 0) return items;
    return this.#isLive ? partialList(items, omitted, length(place)) : [`… ${omitted} earlier`, ...items];
  }

  #slice({ type, at }: Place, length: number): Value {
    if (type.name === 'u8') return this.#bytes(at, length);
    return this.#list(length, (i) => this.#child({ type, at: at + i * type.size }));
  }

  #list(length: number, item: (position: number) => Value): Value[] {
    const items = Array.from({ length: Math.min(length, MAX_ITEMS) }, (_, i) => item(i));
    if (length <= MAX_ITEMS) return items;
    return this.#isLive ? partialList(items, 0, length) : [...items, `… ${length - MAX_ITEMS} more`];
  }

  /** Text if the bytes are UTF-8. A control character, such as the separator in a command, is shown by its symbol. */
  #bytes(at: number, length: number): Value {
    const bytes = Uint8Array.from({ length: Math.min(length, MAX_TEXT_BYTES + 1) }, (_, i) => this.#byte(at + i));
    let end = Math.min(length, MAX_TEXT_BYTES);
    while (end > 0 && ((bytes[end] ?? 0) & 0xc0) === 0x80) end--;
    const text = UTF8.decode(bytes.subarray(0, end));
    if (text.includes('\ufffd')) return this.#list(length, (i) => bytes[i] ?? 0);
    const visible = [...text].map((it) => (it < ' ' ? String.fromCharCode(0x2400 + it.charCodeAt(0)) : it)).join('');
    // Chrome would escape straight quotes.
    return end < length ? `“${visible}” … ${length - end} more bytes` : `“${visible}”`;
  }

  #child(place: Place): Value {
    this.#depth++;
    const value = this.#read(place);
    this.#depth--;
    return value;
  }

  #integer({ type, at }: Place): number | bigint {
    const number = this.#unsigned(at, type.size);
    if (type.kind === 'unsigned' && Number.isSafeInteger(number)) return number;
    let value = 0n;
    for (let i = type.size - 1; i >= 0; i--) value = (value << 8n) | BigInt(this.#byte(at + i));
    // An enum without fields may have negative values, as `Ordering` does.
    if (type.kind === 'signed' || (type.kind === 'constants' && !(String(value) in type.names)))
      value = BigInt.asIntN(type.size * 8, value);
    return Number.isSafeInteger(Number(value)) ? Number(value) : value;
  }

  #unsigned(at: number, size: number): number {
    return size === 0 ? 0 : this.#byte(at) + 256 * this.#unsigned(at + 1, size - 1);
  }

  #byte(at: number): number {
    const byte = this.#memory[at];
    if (byte === undefined) throw new RangeError('outside the memory');
    const { positions, words } = this.#reading;
    const position = at >>> 2;
    if (positions.at(-1) !== position) {
      positions.push(position);
      words.push(this.#words[position] as number);
    }
    return byte;
  }

  #place(type: number | null | undefined, at: number): Place {
    const layout = this.#types[type ?? -1];
    if (!layout) throw new RangeError('unknown type');
    return { type: layout, at };
  }

  #members({ type, at }: Place): [string, Place][] {
    return type.kind === 'struct' ? type.fields.map(([name, offset, it]) => [name, this.#place(it, at + offset)]) : [];
  }

  #field(place: Place, ...path: string[]): Place {
    return path.reduce(({ type, at }, name) => {
      const member = type.kind === 'struct' ? type.fields.find(([it]) => it === name) : undefined;
      return this.#place(member?.[2], at + (member?.[1] ?? 0));
    }, place);
  }

  #variant({ type, at }: Place): Place {
    if (type.kind !== 'enum') throw new RangeError('not an enum');
    const tag = type.tag && this.#integer(this.#place(type.tag[2], at + type.tag[1]));
    return this.#place(type.variants[String(tag)] ?? type.variants.default, at);
  }

  #target({ type, at }: Place): Place {
    return this.#place(type.kind === 'pointer' ? type.item : null, this.#unsigned(at, POINTER_BYTES));
  }

  /** What an `Arc` holds, or the first item if it holds a slice. */
  #shared(arc: Place): Place {
    const pointer = this.#field(arc, 'ptr', 'pointer');
    return this.#field(
      this.#target(pointer.type.kind === 'pointer' ? pointer : this.#field(pointer, 'data_ptr')),
      'data',
    );
  }

  /** An item in the buffer of a `Vec` or a `VecDeque`. */
  #item(vec: Place, position: number): Place {
    const start = this.#unsigned(this.#field(vec, 'buf', 'inner', 'ptr').at, POINTER_BYTES);
    const { type } = this.#place(vec.type.kind === 'struct' ? vec.type.item : null, start);
    return { type, at: start + position * type.size };
  }
}

/** An entry does not store its index, so this adds it. */
function withIndices(log: Fields, lastIndex: number): Fields {
  const { entries } = log;
  if (!Array.isArray(entries)) return log;
  for (let i = Math.max(0, entries.length - MAX_ITEMS); i < entries.length; i++) {
    const entry = entries[i] ?? null;
    if (kindOf(entry) === 'struct')
      entries[i] = Object.assign(createStruct('Entry'), { index: lastIndex - entries.length + 1 + i }, entry);
  }
  return log;
}
