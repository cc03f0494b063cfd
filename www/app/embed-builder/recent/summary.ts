// What a row of the list says about a text or a post.

import { parseAnnotations } from '../annotation-address.js';
import { isInExample } from '../text/examples.js';
import type { Work } from './store.js';
import type { Strings } from './strings.js';

const MAX_TITLE = 120;

/** Without a title, work is named after its first caption, and a text without captions after its first lines. */
export function summaryOf({ kind, content }: Work, t: Strings): { title: string; detail: string } {
  const named = (...names: (string | undefined)[]): string =>
    (names.find((name) => name?.trim()) ?? t.untitled).trim().slice(0, MAX_TITLE).replace(/\s+/g, ' ');
  if (kind === 'post') {
    const { title, captions } = parseAnnotations(content);
    return { title: named(title, ...captions.map(({ text }) => text)), detail: t.post(captions.length) };
  }
  const title = /^[ \t]*title[ \t:=]+(.+)/im.exec(content)?.[1];
  const captions = [...content.matchAll(/^[ \t]*[>＞》](.+)/gm)].map(([, text = '']) => text);
  // Most texts begin as an example, so its captions do not tell them apart.
  const own = captions.find((text) => !isInExample(text));
  return { title: named(title, own, captions[0], content), detail: t.text };
}
