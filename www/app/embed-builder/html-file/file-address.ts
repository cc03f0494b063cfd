// Reads what an author types as the path of their site, or as the address of a downloaded file.

/** The folder of a site that holds the downloaded files. */
export const FOLDER = 'raft';

export type Address =
  | { kind: 'empty' }
  | { kind: 'invalid' }
  /** `path` starts and ends with a slash. `origin` is empty if only a path was typed. */
  | { kind: 'folder'; origin: string; path: string }
  | { kind: 'file'; origin: string; path: string };

const WEB_SCHEME = /^(https?):\/*/i;
/** A colon before a port number ends no scheme. */
const OTHER_SCHEME = /^[a-z][a-z\d+.-]*:(?!\d+(\/|$))/i;
const HOST = /^(localhost|\d+(\.\d+){3}|([\p{L}\d-]+\.)+(?!html?\b)\p{L}{2,})(:\d+)?(\/|$)/u;
const LOCAL_HOST = /^(localhost|127\.0\.0\.1|\[::1\])(?![\w.-])/;
const HTML_FILE = /\.html?$/i;

/** The parts of the result are percent-encoded, so no template language finds its syntax in them. */
export function parseAddress(typed: string, fileName: string): Address {
  const text = typed.trim().replaceAll('\\', '/');
  if (text === '') return { kind: 'empty' };
  const full = withScheme(text);
  if (full === null && OTHER_SCHEME.test(text)) return { kind: 'invalid' };
  if (full !== null && !URL.canParse(full)) return { kind: 'invalid' };
  const url = full === null ? null : new URL(full);
  // Browsers accept some punctuation in a host's name.
  if (url && /[^\w.:[\]-]/.test(url.host)) return { kind: 'invalid' };

  const names = namesIn(url?.pathname ?? text);
  const path = names.map((name) => `/${encodeName(name)}`).join('');
  const origin = url?.origin ?? '';
  const last = names.at(-1) ?? '';
  // Some hosts drop the extension from an address.
  const isFile = HTML_FILE.test(last) || (url !== null && names.length > 0 && `${last}.html` === fileName);
  if (!isFile) return { kind: 'folder', origin, path: `${path}/` };
  return { kind: 'file', origin, path: path + (url?.search.replace(/[{}`]/g, encodeURIComponent) ?? '') };
}

/** Letters stay readable. A browser encodes them when it requests the file. */
export const encodeName = (name: string): string =>
  name.replace(/[^\p{L}\p{M}\p{N}._~@-]/gu, (character) =>
    Array.from(new TextEncoder().encode(character), (byte) => `%${byte.toString(16).padStart(2, '0')}`)
      .join('')
      .toUpperCase(),
  );

/** Whether readers cannot reach this origin, because it is the author's computer. */
export const isLocal = (origin: string): boolean => LOCAL_HOST.test(origin.replace(WEB_SCHEME, ''));

/** What was typed for an earlier download, with the name of the new file in place of that one's. */
export function forNextFile(typed: string, earlierName: string, name: string): string {
  const address = parseAddress(typed, earlierName);
  if (address.kind !== 'file' || name === earlierName) return typed;
  return address.origin + address.path.replace(/[^/?]*(\?.*)?$/, encodeName(name));
}

/** `null` for a path. Text that starts with a host's name is taken for an address. */
function withScheme(text: string): string | null {
  if (WEB_SCHEME.test(text)) return text.replace(WEB_SCHEME, '$1://');
  const rest = text.replace(/^\/\//, '');
  return HOST.test(rest) ? `${LOCAL_HOST.test(rest) ? 'http' : 'https'}://${rest}` : null;
}

function namesIn(path: string): string[] {
  const names: string[] = [];
  for (const name of path.split('/').map(decodeName)) {
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return names;
}

function decodeName(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    // The percent sign is part of the name.
    return name;
  }
}
