// Downloads the debug build of the engine.

import { RaftError } from '../../engine/error.js';
import { arriving, loadFailure, readFile } from '../../engine/loading/load.js';
import { engineError } from '../../engine/reasons.js';
import { type VariableTable, variableTable } from '../reader/table.js';
import { splitDebugSections, withSourceMap } from './wasm-sections.js';

/** The same code twice. A debugger sets breakpoints only in the module that has a source map. */
export interface DebugModules {
  mapped: WebAssembly.Module;
  unmapped: WebAssembly.Module;
  variables: VariableTable | null;
  /** The address of the source map, to which the paths of the sources are relative. */
  map: URL | null;
  /** The text of each source file, by its path. The first call downloads the source map. */
  sources(): Promise<Record<string, string>>;
}

/** With this tag, a page names the debug engine's address without loading any code. */
const ADDRESS_TAG = 'meta[name=raft-playground-debug-wasm]';

let address: string | undefined;
let modules: Promise<DebugModules> | undefined;
let loaded: DebugModules | undefined;

export function setDebugWasm(url: string): void {
  address = url;
  modules = undefined;
  loaded = undefined;
}

/**
 * The address to which the paths of the Rust sources are relative, or `null` if the debugger has no sources. It gets them with the
 * debug engine, so `mayDownload` starts that download.
 */
export function sourceBase({ mayDownload }: { mayDownload: boolean }): URL | null {
  if (loaded || !mayDownload) return loaded?.map ?? null;
  // The next call that needs the engine reports a failure.
  debugModules().catch(() => {});
  return engineUrl();
}

export function debugModules(): Promise<DebugModules> {
  modules ??= download().catch((error: unknown) => {
    // A failed download may work the next time.
    modules = undefined;
    throw error;
  });
  return modules;
}

function engineUrl(): URL {
  const given = address ?? globalThis.document?.querySelector<HTMLMetaElement>(ADDRESS_TAG)?.content;
  return given === undefined
    ? new URL('../../generated/raft_debug_bg.wasm', import.meta.url)
    : new URL(given, globalThis.location?.href ?? 'file:///');
}

async function download(): Promise<DebugModules> {
  let url: URL | null = null;
  try {
    url = engineUrl();
    const response = await openPresent(url);
    loaded = await compile(response, response.url || url.href);
    return loaded;
  } catch (cause) {
    throw cause instanceof RaftError ? cause : loadFailure(cause, url);
  }
}

async function compile(response: Response, url: string): Promise<DebugModules> {
  const bytes = new Uint8Array(await response.clone().arrayBuffer());
  const parts = splitDebugSections(bytes);
  if (!parts) throw new Error('this is not the debug module');
  const map = parts.mapAddress === null ? null : new URL(parts.mapAddress, url);
  if (map) await warnIfMissing(map);
  // Streaming refuses any other type, and only a streamed module has an address that the map's can be relative to.
  const mapped =
    response.headers.get('content-type') === 'application/wasm'
      ? await WebAssembly.compileStreaming(response)
      : await WebAssembly.compile(map ? withSourceMap(parts.code, map) : bytes);
  const unmapped = await WebAssembly.compile(parts.code);
  let texts: Record<string, string> | undefined;
  const sources = async () => (texts ??= await downloadSources(map ?? new URL(`${url}.map`)));
  return { mapped, unmapped, variables: variableTable(unmapped), map, sources };
}

async function downloadSources(map: URL): Promise<Record<string, string>> {
  try {
    const response = await openPresent(map);
    const { sources, sourcesContent }: { sources: string[]; sourcesContent: string[] } = await response.json();
    return Object.fromEntries(sources.map((file, i) => [file, sourcesContent[i] ?? '']));
  } catch (cause) {
    throw cause instanceof RaftError ? cause : loadFailure(cause, map);
  }
}

async function openPresent(url: URL): Promise<Response> {
  const response = await open(url);
  if (isMissing(response)) throw engineError('debugEngineMissing', { url: url.href }, { url: url.href });
  if (!response.ok) throw new Error(`${response.status} ${response.statusText}`);
  return response;
}

/** Without its map the step still runs and pauses, so this is no error. */
async function warnIfMissing(map: URL): Promise<void> {
  const response = await open(map, { method: 'HEAD' }).catch(() => null);
  if (!response || !isMissing(response)) return;
  console.warn(
    `The debugger cannot show the Rust source, because ${map.href} is missing. ` +
      'Serve that file (`npx raft-playground copy DIR --debug` writes it), and reload the page.',
  );
}

/** Object stores answer 403 for a missing file, and hosts of single-page applications send their page. */
const isMissing = ({ ok, status, headers }: Response): boolean =>
  [403, 404, 410].includes(status) || (ok && /^text\/html/.test(headers.get('content-type') ?? ''));

async function open(url: URL, init?: RequestInit): Promise<Response> {
  if (url.protocol !== 'file:') return arriving(fetch(url, init), url);
  try {
    return new Response(await readFile(url));
  } catch (error) {
    if ((error as { code?: string }).code === 'ENOENT') return new Response(null, { status: 404 });
    throw error;
  }
}
