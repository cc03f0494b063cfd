import { MAX_HASH } from '../engine/link.js';
import type { Cluster } from '../engine.js';
import type { PanelStrings } from '../i18n/index.js';
import type { Selection } from '../model/index.js';
import { selectionText } from '../model/selection.js';
import type { BranchBook } from './branches.js';
import { rulesEverOff } from './modified.js';

/** Some programs cut longer links off. */
export const LONG_LINK = 2_048;
/** Longer links are refused when they are opened. */
export const MAX_LINK = MAX_HASH;

/** Marks the link of a modified run, for people who read the link without opening it. */
const MODIFIED = 'modified-raft';

/** The address of a run at its present moment, with what is selected. */
export async function addressOf(
  cluster: Cluster,
  { branches, selection }: { branches: BranchBook; selection: Selection | null },
): Promise<string> {
  const link = await branches.link(cluster);
  const selected = selection ? `&select=${selectionText(selection)}` : '';
  return addressWith(`${link}${selected}`, rulesEverOff(cluster).length > 0);
}

/** The full URL for a link's hash. */
export function addressWith(link: string, isModified: boolean): string {
  const url = pageOfLinks();
  url.hash = isModified ? `${link}&${MODIFIED}` : link;
  return url.href;
}

/** The page that opens links: this one if it is the site, or else the site next to the element's script. */
function pageOfLinks(): URL {
  const here = new URL(location.href);
  if (import.meta.env.DEV) return here;
  // In the build, this chunk is one folder below the element. The variable keeps Vite from treating the URL as an asset.
  const part = import.meta.url;
  const home = new URL('../index.html', part);
  const names = [home.pathname, new URL('.', home).pathname];
  return here.origin === home.origin && names.includes(here.pathname) ? here : home;
}

/** Copies a link and resolves to a notice. Throws if it is too long or cannot be copied. */
export async function copyAddress(address: string, t: PanelStrings): Promise<string> {
  if (address.length > MAX_LINK) throw new Error(t.share.linkTooLong(address.length, MAX_LINK));
  await copy(address, t);
  return address.length > LONG_LINK ? t.share.copiedLong(address.length) : t.linkCopied;
}

/** Pages without a secure connection have no clipboard. */
export async function copy(text: string, t: PanelStrings): Promise<void> {
  if (!navigator.clipboard) throw new Error(t.share.noClipboard);
  await navigator.clipboard.writeText(text);
}
