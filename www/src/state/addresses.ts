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

/** What a link says of a run that is not Raft as published. Whoever opens it sees that anyway; this is for who only reads it. */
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

/** The address at which somebody else finds what is in a link. */
export function addressWith(link: string, isModified: boolean): string {
  const url = pageOfLinks();
  url.hash = isModified ? `${link}&${MODIFIED}` : link;
  return url.href;
}

/** This page, if it is the playground's own. The pages of embedders do not open links: the playground beside the element does. */
function pageOfLinks(): URL {
  const here = new URL(location.href);
  if (import.meta.env.DEV) return here;
  // In the built site this part lies one folder below the element. A variable, or the build would take it for a file of its own.
  const part = import.meta.url;
  const home = new URL('../index.html', part);
  const names = [home.pathname, new URL('.', home).pathname];
  return here.origin === home.origin && names.includes(here.pathname) ? here : home;
}

/** Puts a link on the clipboard. What is to be said of it; a reason why not is thrown. */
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
