// Downloads the debug build of the engine.

import { loadFailure, readFile } from '../engine/load.js';

/** The same code twice. A debugger sets breakpoints only in the module that has a source map. */
export interface DebugModules {
  mapped: WebAssembly.Module;
  unmapped: WebAssembly.Module;
}

/** The last section of the file. */
const MAP_SECTION = 'sourceMappingURL';

let address: string | undefined;
let modules: Promise<DebugModules> | undefined;

export function setDebugWasm(url: string): void {
  address = url;
  modules = undefined;
}

export function debugModules(): Promise<DebugModules> {
  modules ??= download().catch((error: unknown) => {
    // A failed download may work the next time.
    modules = undefined;
    throw error;
  });
  return modules;
}

async function download(): Promise<DebugModules> {
  let url: URL | null = null;
  try {
    url =
      address === undefined
        ? new URL('../generated/raft_debug_bg.wasm', import.meta.url)
        : new URL(address, globalThis.location?.href ?? 'file:///');
    const response = await open(url);
    if (!response.ok) throw new Error(`${response.status} ${response.statusText}`);
    const bytes = await response.clone().arrayBuffer();
    // Only a streamed module has an address, and the address of its source map is relative to that.
    const canStream = response.headers.get('content-type') === 'application/wasm';
    const mapped = await (canStream ? WebAssembly.compileStreaming(response) : WebAssembly.compile(bytes));
    const [section] = WebAssembly.Module.customSections(mapped, MAP_SECTION);
    if (!section) throw new Error('this is not the debug module');
    // The section's id, its size and the length of its name take one byte each.
    const sectionBytes = 3 + MAP_SECTION.length + section.byteLength;
    return { mapped, unmapped: await WebAssembly.compile(bytes.slice(0, -sectionBytes)) };
  } catch (cause) {
    throw loadFailure(cause, url);
  }
}

const open = async (url: URL): Promise<Response> =>
  url.protocol === 'file:' ? new Response(await readFile(url)) : fetch(url);
