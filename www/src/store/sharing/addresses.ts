import { rulesEverOff } from '../../analysis/cluster/modified.js';
import { MAX_HASH } from '../../engine/formats/link.js';
import type { Cluster } from '../../engine.js';
import type { PanelStrings } from '../../i18n/index.js';
import { displayOf, withDisplayLink } from '../../scenario/presentation/display.js';
import { copyText } from '../../util/clipboard.js';
import { STEPPED } from '../runs/arrival.js';
import { selectionText } from '../selection.js';
import type { Store } from '../store.js';
import { linkOf } from './shown-branch.js';

/** Some programs cut longer links off. */
export const LONG_LINK = 2_048;
/** Longer links are refused when they are opened. */
export const MAX_LINK = MAX_HASH;

/** Marks the link of a modified run, for people who read the link without opening it. */
export const markModified = (link: string, isModified: boolean): string =>
  isModified ? `${link}&modified-raft` : link;

/** The URL of a run at its current moment, with the branches of the menu, the selection and the kind of sentence. */
export async function addressOf(cluster: Cluster, { state }: Store, home: URL): Promise<string> {
  const selected = state.selection ? `&select=${selectionText(state.selection)}` : '';
  const stepped = state.arrival.isStepped ? `&${STEPPED}` : '';
  const isModified = rulesEverOff(cluster).length > 0;
  const link = withDisplayLink(await linkOf(cluster), displayOf(cluster));
  return addressWith(`${link}${selected}${stepped}`, isModified, home);
}

/** Builds the full URL for a link's hash. A hash alone is no address, so an element without a home offers no link. */
export function addressWith(link: string, isModified: boolean, home: URL): string {
  const hash = markModified(link, isModified);
  const isHere =
    home.origin === location.origin &&
    [home, new URL('.', home)].some(({ pathname }) => pathname === location.pathname);
  return new URL(hash, isHere ? location.href : home).href;
}

/** Copies a link and resolves to a notice. Throws if it is too long or cannot be copied. Call it before any `await`. */
export async function copyAddress(address: string | Promise<string>, t: PanelStrings, store: Store): Promise<string> {
  const checked = Promise.resolve(address).then((link) => {
    if (link.length > MAX_LINK) throw new Error(t.share.linkTooLong(link.length, MAX_LINK));
    return link;
  });
  await copy(checked, t, store);
  const { length } = await checked;
  return length > LONG_LINK ? t.share.copiedLong(length) : t.linkCopied;
}

/** If the clipboard refuses the text, shows it and throws. Call it before any `await`. */
export async function copy(text: string | Promise<string>, t: PanelStrings, store: Store): Promise<void> {
  if (await copyText(text)) return;
  store.set({ uncopied: await text });
  throw new Error(t.share.noClipboard);
}

/** Whether an address opens in the page that fills this tab. */
export const isThisPage = (address: string): boolean =>
  window === window.top && address.split('#')[0] === location.href.split('#')[0];
