// Downloads and compiles a wasm module, whichever it is.

import { takeOrFetch } from '../../util/prefetch.js';
import { RaftError } from '../error.js';
import { engineError } from '../reasons.js';

/** The source of a compiled module, for cases where the default file beside this script cannot be fetched. */
export interface WasmSource {
  /** The URL of the `.wasm` file, its bytes, or the compiled module. */
  wasm?: string | URL | BufferSource | WebAssembly.Module | undefined;
}

/** The address or the contents of one of the package's files. */
export type PackageFile = URL | Uint8Array<ArrayBuffer>;

/**
 * The file as the application's bundler has provided it, if that bundler cannot follow `new URL(…, import.meta.url)`.
 * The build replaces each call with an import: see `tools/scripts/build/package/bundlers.mjs`.
 */
export async function fromBundler(_name: 'engine' | 'workshop' | 'node' | 'worker'): Promise<PackageFile | undefined> {
  return undefined;
}

type Locate = () => Promise<PackageFile>;

const shared = new Map<Locate, Promise<WebAssembly.Module>>();
const refetchers = new WeakMap<WebAssembly.Module, () => Promise<WebAssembly.Module>>();

/** The compiled module. The default one is compiled once and shared by the whole page. */
export function wasmModule({ wasm }: WasmSource, locateDefault: Locate): Promise<WebAssembly.Module> {
  if (wasm === undefined) return shared.get(locateDefault) ?? share(locateDefault, 'default');
  if (wasm instanceof WebAssembly.Module) return Promise.resolve(wasm);
  if (typeof wasm !== 'string') return compile(wasm);
  try {
    return compile(new URL(wasm, globalThis.location?.href ?? 'file:///'));
  } catch (cause) {
    throw loadFailure(cause, null);
  }
}

function share(locate: Locate, cache: RequestCache): Promise<WebAssembly.Module> {
  let refetched: Promise<WebAssembly.Module> | undefined;
  const compiled = locate()
    .then(async (file) => {
      const module = await compile(file, cache);
      refetchers.set(module, () => (refetched ??= share(locate, 'reload')));
      return module;
    })
    .catch((error: unknown) => {
      // A failed download may work the next time.
      shared.delete(locate);
      throw error instanceof RaftError ? error : loadFailure(error, null);
    });
  shared.set(locate, compiled);
  return compiled;
}

/**
 * Replaces a default module that does not fit its glue. The files keep their names, so the browser's cache may hold one of another
 * release. `undefined`: the module is the caller's own.
 */
export const refetch = (module: WebAssembly.Module): Promise<WebAssembly.Module> | undefined =>
  refetchers.get(module)?.();

/** Like `instantiate`, with one more attempt after `refetch`. */
export async function instantiateOrRefetch<T>(
  createGlue: (module: WebAssembly.Module) => T,
  module: WebAssembly.Module,
): Promise<{ glue: T; module: WebAssembly.Module }> {
  try {
    return { glue: instantiate(createGlue, module), module };
  } catch (error) {
    const fresh = await refetch(module);
    if (!fresh) throw error;
    return { glue: instantiate(createGlue, fresh), module: fresh };
  }
}

/** Instantiates a module with its glue. A module that does not fit the glue is a `loadFailed` error. */
export function instantiate<T>(createGlue: (module: WebAssembly.Module) => T, module: WebAssembly.Module): T {
  try {
    return createGlue(module);
  } catch (cause) {
    if (cause instanceof ReferenceError)
      throw loadFailure(`this environment lacks a global that the engine needs (${cause.message})`, null);
    if (cause instanceof RangeError)
      throw loadFailure(`there is no room for another instance of the engine (${cause.message})`, null);
    throw loadFailure(`the wasm module does not belong to this build of raft-playground (${cause})`, null);
  }
}

export async function compile(
  source: URL | BufferSource,
  cache: RequestCache = 'default',
): Promise<WebAssembly.Module> {
  try {
    if (!(source instanceof URL)) return await WebAssembly.compile(source);
    if (source.protocol === 'file:') return await WebAssembly.compile(await readFile(source));
    const response = await arriving(takeOrFetch(source, { cache }), source);
    if (!response.ok) throw new Error(`${response.status} ${response.statusText}`);
    // Streaming refuses any other type, even this one with a charset.
    if (response.headers.get('content-type') === 'application/wasm') {
      return await WebAssembly.compileStreaming(response);
    }
    return await WebAssembly.compile(await response.arrayBuffer());
  } catch (cause) {
    throw cause instanceof RaftError ? cause : loadFailure(cause, source instanceof URL ? source : null);
  }
}

/** Awaits a file of the engine, or a lazily imported part of it. A download that fails is a `TypeError`. */
export function arriving<T>(download: Promise<T>, url: URL | null = null): Promise<T> {
  return download.catch((cause: unknown) => {
    if (!(cause instanceof TypeError)) throw loadFailure(cause, url);
    throw engineError('engineNotDownloaded', {}, { url: url?.href ?? null, cause: cause.message });
  });
}

export function loadFailure(cause: unknown, url: URL | null): RaftError {
  const reason = cause instanceof Error ? cause.message : String(cause);
  return engineError('engineNotLoaded', { cause: reason }, { url: url?.href ?? null });
}

/** Only Node has `file:` URLs for modules. An import of its file system would be resolved by bundlers, or make them warn. */
export async function readFile(url: URL): Promise<BufferSource> {
  const fs = globalThis.process?.getBuiltinModule?.('node:fs/promises');
  if (!fs) throw new Error('only Node can read a file: URL');
  return fs.readFile(url) as Promise<BufferSource>;
}
