// Downloads and compiles a wasm module, whichever it is.

import { RaftError } from './error.js';

/** Where a compiled module comes from when the default, a file beside this one, cannot be fetched. */
export interface WasmSource {
  wasm?: string | URL | BufferSource | WebAssembly.Module | undefined;
}

const shared = new Map<string, Promise<WebAssembly.Module>>();

/** The compiled module. The default one is compiled once and shared by everybody in the page. */
export function wasmModule({ wasm }: WasmSource, defaultUrl: URL): Promise<WebAssembly.Module> {
  if (wasm === undefined) {
    let module = shared.get(defaultUrl.href);
    if (!module) {
      module = compile(defaultUrl).catch((error: unknown) => {
        // A failed download may work the next time.
        shared.delete(defaultUrl.href);
        throw error;
      });
      shared.set(defaultUrl.href, module);
    }
    return module;
  }
  if (wasm instanceof WebAssembly.Module) return Promise.resolve(wasm);
  if (typeof wasm !== 'string') return compile(wasm);
  try {
    return compile(new URL(wasm, globalThis.location?.href ?? 'file:///'));
  } catch (cause) {
    throw loadFailure(cause, null);
  }
}

/** Instantiates a module with its glue. A module that does not fit the glue is a `loadFailed` error. */
export function instantiate<T>(createGlue: (module: WebAssembly.Module) => T, module: WebAssembly.Module): T {
  try {
    return createGlue(module);
  } catch (cause) {
    throw loadFailure(`the wasm module does not belong to this build of raft-playground (${cause})`, null);
  }
}

export async function compile(source: URL | BufferSource): Promise<WebAssembly.Module> {
  try {
    if (!(source instanceof URL)) return await WebAssembly.compile(source);
    if (source.protocol === 'file:') return await WebAssembly.compile(await readFile(source));
    const response = await fetch(source);
    if (!response.ok) throw new Error(`${response.status} ${response.statusText}`);
    if (response.headers.get('content-type')?.startsWith('application/wasm')) {
      return await WebAssembly.compileStreaming(response);
    }
    return await WebAssembly.compile(await response.arrayBuffer());
  } catch (cause) {
    throw loadFailure(cause, source instanceof URL ? source : null);
  }
}

/** Code of the engine that is on its way: if it does not come, that is a failed download like that of the engine itself. */
export function arriving<T>(code: Promise<T>): Promise<T> {
  return code.catch((cause: unknown) => {
    throw loadFailure(cause, null);
  });
}

export function loadFailure(cause: unknown, url: URL | null): RaftError {
  const reason = cause instanceof Error ? cause.message : String(cause);
  return new RaftError('loadFailed', `the engine could not be loaded: ${reason}`, { url: url?.href ?? null });
}

/** Only Node has `file:` URLs for modules; bundlers must not try to resolve its file system. */
export async function readFile(url: URL): Promise<BufferSource> {
  const specifier = 'node:fs/promises';
  const fs = (await import(/* @vite-ignore */ specifier)) as typeof import('node:fs/promises');
  return fs.readFile(url) as Promise<BufferSource>;
}
