// Which files are stored for offline use only on demand. All others are stored on the first visit.

/** Each part is stored whole when one of its files is first used. The patterns match paths relative to the site's root. */
const PARTS = {
  manual: /^docs\//,
  debugger: /^raft_debug/,
  editor: /^assets\/(editor-theme|code-editor|text-editor|codemirror)-/,
  pictures: /^assets\/(picture-renderer|packer|meta-tags)-/,
  film: /^assets\/film-/,
};

export type Part = keyof typeof PARTS;

export const ALL_PARTS = Object.keys(PARTS) as Part[];

/** `undefined`: the file is stored on the first visit. */
export const partOf = (path: string): Part | undefined => ALL_PARTS.find((part) => PARTS[part].test(path));

/** What a page asks of the service worker. The answer, on the message's port, is whether everything was stored. */
export type StoreRequest = { type: 'storeAll' } | { type: 'storeUsed'; urls: string[] };
