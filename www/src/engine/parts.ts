import { compile, loadFailure } from './module.js';

/** Whether this is a page, where what is loaded first decides when something can be seen. */
export const IS_PAGE = typeof document !== 'undefined';

const FIRST = new URL('../generated/raft_wasm_first.wasm', import.meta.url);
const REST = new URL('../generated/raft_wasm_rest.wasm', import.meta.url);

/** The engine in two parts: what a page runs before anybody touches it, and the rest. */
export interface Parts {
  first: WebAssembly.Module;
  /** The rest, at once. */
  rest(): WebAssembly.Module;
}

let first: Promise<WebAssembly.Module> | undefined;
let coming: Promise<void> | undefined;
let rest: WebAssembly.Module | undefined;

/** Compiled once and shared by everybody in the page. */
export async function engineParts(): Promise<Parts> {
  first ??= compile(FIRST).catch((error: unknown) => {
    // A failed download may work the next time.
    first = undefined;
    throw error;
  });
  return { first: await first, rest: () => (rest ??= compileNow(REST)) };
}

/** Has all of the engine fetched before something asks for the rest and has to wait; see `eager`. */
export function completeEngine(): Promise<void> {
  if (!IS_PAGE) return Promise.resolve();
  coming ??= compile(REST).then(
    (module) => {
      rest ??= module;
    },
    (error: unknown) => {
      coming = undefined;
      throw error;
    },
  );
  return coming;
}

/** Whether no call has to wait for a download any more. */
export const isEngineComplete = (): boolean => !IS_PAGE || rest !== undefined;

/** The page stands still until the file is there: what asks for it is in the middle of a call. */
function compileNow(url: URL): WebAssembly.Module {
  try {
    const request = new XMLHttpRequest();
    request.open('GET', url, false);
    // Whoever waits gets no binary data, but each byte as a character.
    request.overrideMimeType('text/plain; charset=x-user-defined');
    request.send();
    if (request.status !== 200) throw new Error(`${request.status} ${request.statusText}`);
    return new WebAssembly.Module(Uint8Array.from(request.responseText, (character) => character.charCodeAt(0)));
  } catch (cause) {
    throw loadFailure(cause, url);
  }
}
