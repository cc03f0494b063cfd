// What a row of the list says about a text or a post.

import { parseAnnotations } from '../annotation-address.js';
import { isInExample } from '../text/examples.js';
import type { Work } from './store.js';
import type { Strings } from './strings.js';

const MAX_LENGTH = 120;
/** Of the words with which two versions of a line both begin, this many are shown. */
const CONTEXT_WORDS = 3;
/** The parameters of a post's address that are its captions, or that mean nothing to a user. */
const NOT_OPTIONS = ['caption', 'generated', 'removed', 'run', 'display'];

const shortened = (text: string): string => text.trim().slice(0, MAX_LENGTH).replace(/\s+/g, ' ');

/** Without a title, work is named after its first caption, and a text without captions after its first lines. */
export function summaryOf({ kind, content }: Work, t: Strings): { title: string; detail: string } {
  const named = (...names: (string | undefined)[]): string =>
    shortened(names.find((name) => name?.trim()) ?? t.untitled);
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

/** What tells work from its other versions: its caption, line or option that the fewest of them have. It may be empty. */
export function differenceOf(work: Work, versions: readonly Work[]): string {
  const others = versions.map((one) => new Set(partsOf(one)));
  const parts = partsOf(work);
  const counts = parts.map((part) => others.filter((one) => one.has(part)).length);
  const fewest = counts.reduce((least, count) => Math.min(least, count), others.length);
  if (fewest === others.length) return '';
  const part = parts[counts.indexOf(fewest)] ?? '';
  const words = part.split(/(?<=[\s,]|\p{Script=Han})/u);
  const alike = others.flatMap((one) => [...one]).filter((other) => other !== part);
  let shared = 0;
  while (shared < words.length && alike.some((other) => other.startsWith(words.slice(0, shared + 1).join(''))))
    shared++;
  const from = Math.max(0, shared - CONTEXT_WORDS);
  return `${from > 0 ? '…' : ''}${shortened(words.slice(from).join(''))}`;
}

function partsOf({ kind, content, options = {} }: Work): string[] {
  const [texts, named] =
    kind === 'text'
      ? [content.split('\n'), Object.entries(options)]
      : [parseAnnotations(content).captions.map(({ text }) => text), [...new URLSearchParams(content)].slice(1)];
  const written = named.filter(([name]) => !NOT_OPTIONS.includes(name)).map((option) => option.join(' '));
  return [...texts, ...written].map((part) => part.trim()).filter(Boolean);
}
