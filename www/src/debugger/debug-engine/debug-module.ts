// Downloads the debug build of the engine.

import { RaftError } from '../../engine/error.js';
import { arriving, loadFailure, readFile } from '../../engine/loading/load.js';
import { engineError } from '../../engine/reasons.js';
import { canPause } from '../probe.js';
import { type VariableTable, variableTable } from '../reader/table.js';
import { loadCopiedPause, type Pause } from './copied-pause.js';
import { splitDebugSections, withSourceMap } from './wasm-sections.js';

/** The same code twice. A debugger sets breakpoints only in the module that has a source map. */
export interface DebugModules {
  mapped: WebAssembly.Module;
  unmapped: WebAssembly.Module;
  variables: VariableTable | null;
  /** The address of the source map, to which the paths of the sources are relative. */
  map: URL | null;
  /** It stands in for this package's own pause, if a minifier has removed that. */
  copiedPause: Pause | undefined;
  /** The text of each source file, by its path. The first call downloads the source map. */
  sources(): Promise<Record<string, string>>;
}

/** With this tag, a page names the debug engine's address without loading any code. */
const ADDRESS_TAG = 'meta[name=raft-playground-debug-wasm]';
const COPIED_ENGINE = 'raft/raft_debug_bg.wasm';
/** tools/scripts/build/debug-module.mjs adds it to the engine's address. */
const BUNDLED = '#bundled';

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
    // Forgets a failed download, so that the next call tries again.
    modules = undefined;
    throw error;
  });
  return modules;
}

const givenAddress = (): string | undefined =>
  address ?? globalThis.document?.querySelector<HTMLMetaElement>(ADDRESS_TAG)?.content;

function engineUrl(): URL {
  const given = givenAddress();
  return given === undefined
    ? new URL('../../generated/raft_debug_bg.wasm', import.meta.url)
    : new URL(given, globalThis.location?.href ?? 'file:///');
}

/**
 * Where to look, in order. A bundler moves this script to some depth below the site's root, which need not be the root of its host.
 * The manual has such a site copy the engine to its folder `raft`. No other site is searched, since it may find another version.
 */
function engineUrls(): URL[] {
  const first = engineUrl();
  const { document, location } = globalThis;
  if (!document) return [first];
  // With webpack, a script's own address is that of a file on the author's machine.
  if (first.protocol === 'file:') return [new URL(`/${COPIED_ENGINE}`, location.href)];
  if (first.hash !== BUNDLED) return [first];
  const depth = first.pathname.split('/').length - 1;
  const above = Array.from({ length: depth }, (_, up) => new URL('../'.repeat(up) + COPIED_ENGINE, first).href);
  const hrefs = new Set([...above, new URL(`/${COPIED_ENGINE}`, location.href).href, first.href.replace(BUNDLED, '')]);
  return [...hrefs].map((href) => new URL(href));
}

async function download(): Promise<DebugModules> {
  let url: URL | null = null;
  try {
    const urls = engineUrls();
    for (url of urls) {
      const response = await open(url);
      if (isMissing(response)) continue;
      loaded = await compile(checked(response, url), response.url || url.href);
      return loaded;
    }
    throw missing(urls[0] as URL);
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
  const copiedPause = canPause() || !globalThis.document ? undefined : await loadCopiedPause(new URL(url));
  return { mapped, unmapped, variables: variableTable(unmapped), map, copiedPause, sources };
}

async function downloadSources(map: URL): Promise<Record<string, string>> {
  try {
    const response = checked(await open(map), map);
    const { sources, sourcesContent }: { sources: string[]; sourcesContent: string[] } = await response.json();
    return Object.fromEntries(sources.map((file, i) => [file, sourcesContent[i] ?? '']));
  } catch (cause) {
    throw cause instanceof RaftError ? cause : loadFailure(cause, map);
  }
}

const missing = ({ href: url }: URL): RaftError => engineError('debugEngineMissing', { url }, { url });

function checked(response: Response, url: URL): Response {
  if (isMissing(response)) throw missing(url);
  if (!response.ok) throw new Error(`${response.status} ${response.statusText}`);
  return response;
}

/** Warns if the source map is missing. That is no error, because the step still runs and pauses. */
async function warnIfMissing(map: URL): Promise<void> {
  const response = await open(map, { method: 'HEAD' }).catch(() => null);
  if (!response || !isMissing(response)) return;
  console.warn(
    `The debugger cannot show the Rust source, because ${map.href} is missing. ` +
      'Serve that file (`npx raft-playground copy DIR --debug` writes it), and reload the page.',
  );
}

/** Whether a response means that the file is missing. Object stores answer 403, and hosts of single-page applications send their page. */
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
