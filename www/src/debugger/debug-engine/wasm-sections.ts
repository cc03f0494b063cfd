// Reads and writes the custom sections that point a debugger to the source of a wasm module.

import { readLeb128, unsignedLeb128 } from '../../util/leb128.js';

const MAP_SECTION = 'sourceMappingURL';
const HEADER_BYTES = 8;
const CUSTOM_ID = 0;

type Bytes = Uint8Array<ArrayBuffer>;

/** Cuts off the DWARF and the address of the source map, which are the last sections. Returns `null` if there is neither. */
export function splitDebugSections(module: Bytes): { code: Bytes; mapAddress: string | null } | null {
  let at = HEADER_BYTES;
  const readNumber = () => readLeb128(() => module[at++] ?? 0);
  const readString = (): string => {
    const length = readNumber();
    at += length;
    return new TextDecoder().decode(module.subarray(at - length, at));
  };
  let code: Bytes | undefined;
  let mapAddress: string | null = null;
  while (at < module.length) {
    const start = at++;
    const size = readNumber();
    const end = at + size;
    const name = module[start] === CUSTOM_ID ? readString() : '';
    if (name === MAP_SECTION || name.startsWith('.debug_')) code ??= module.subarray(0, start);
    if (name === MAP_SECTION) mapAddress = readString();
    at = end;
  }
  return code ? { code, mapAddress } : null;
}

export function withSourceMap(code: Bytes, map: URL): Bytes {
  const sized = (bytes: number[]) => [...unsignedLeb128(bytes.length), ...bytes];
  const string = (text: string) => sized([...new TextEncoder().encode(text)]);
  const section = [CUSTOM_ID, ...sized([...string(MAP_SECTION), ...string(map.href)])];
  const module = new Uint8Array(code.length + section.length);
  module.set(code);
  module.set(section, code.length);
  return module;
}
