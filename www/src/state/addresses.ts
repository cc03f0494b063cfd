import { MAX_HASH } from '../engine/link.js';
import type { Cluster } from '../engine.js';
import type { PanelStrings } from '../i18n/index.js';
import { displayOf, withDisplayLink } from '../model/display.js';
import { selectionText } from '../model/selection.js';
import { rulesEverOff } from './modified.js';
import type { Store } from './store.js';

/** Some programs cut longer links off. */
export const LONG_LINK = 2_048;
/** Longer links are refused when they are opened. */
export const MAX_LINK = MAX_HASH;

/** Marks the link of a modified run, for people who read the link without opening it. */
const MODIFIED = 'modified-raft';

/** The URL of a run at its current moment, including the selection. */
export async function addressOf(cluster: Cluster, { workbench, state }: Store): Promise<string> {
  const link = withDisplayLink(await workbench.branches.link(cluster), displayOf(cluster));
  const selected = state.selection ? `&select=${selectionText(state.selection)}` : '';
  return addressWith(`${link}${selected}`, rulesEverOff(cluster).length > 0, state.home);
}

/**
 * Builds the full URL for a link's hash. If there is no home page, returns just the hash, which the `src` attribute
 * accepts.
 */
export function addressWith(link: string, isModified: boolean, home: URL | null): string {
  const hash = isModified ? `${link}&${MODIFIED}` : link;
  if (!home) return hash;
  const isHere =
    home.origin === location.origin &&
    [home, new URL('.', home)].some(({ pathname }) => pathname === location.pathname);
  return new URL(hash, isHere ? location.href : home).href;
}

/** Copies a link and resolves to a notice. Throws if it is too long or cannot be copied. */
export async function copyAddress(address: string, t: PanelStrings, store: Store): Promise<string> {
  if (address.length > MAX_LINK) throw new Error(t.share.linkTooLong(address.length, MAX_LINK));
  await copy(address, t, store);
  return address.length > LONG_LINK ? t.share.copiedLong(address.length) : t.linkCopied;
}

/** A page without a secure connection has no clipboard, and a frame may not be allowed to use it. The text is then shown. */
export async function copy(text: string, t: PanelStrings, store: Store): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    store.set({ uncopied: text });
    throw new Error(t.share.noClipboard);
  }
}
