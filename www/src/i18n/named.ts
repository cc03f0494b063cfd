// Puts an author's names into every sentence of a language. The sentences themselves always say `S2`.

import type { Display } from '../scenario/presentation/display.js';
import { shownValue } from '../util/shown-value.js';
import type { CoreStrings, Strings } from './index.js';

/** A server, or a range of them as `ranges` writes it. */
const SERVERS = /\bS(\d+)(?:–S(\d+))?\b/g;
/** A noncharacter. It stands for the S of an `S2` in an argument, such as a caption or a value, which must stay as written. */
const MASK = '\uFDD0';

const originals = new WeakMap<CoreStrings, CoreStrings>();

/** The same strings, with the names and labels that `display` returns when a sentence is made. */
export function withNames<T extends CoreStrings>(strings: T, display: () => Display): T {
  const wrap = (value: unknown): unknown => {
    if (typeof value !== 'function') return isPlain(value) ? mapValues(value, wrap) : value;
    return (...args: unknown[]) => {
      const shown = display();
      const isChanged = Boolean(shown.names?.length || shown.labels?.length);
      const result: unknown = value(...(isChanged ? args.map((arg) => mapTexts(arg, masked)) : args));
      // Further strings, which are loaded on demand.
      if (result instanceof Promise) return result.then(wrap);
      return isChanged ? mapTexts(result, (text) => reworded(text, shown)) : result;
    };
  };
  const original = originals.get(strings) ?? strings;
  // Three sentences say "server 2" in full.
  const opening = (id: number, sentence: string) => {
    const name = display().names?.[id - 1];
    return name ? sentence.replace(/^\S+ \d+/, name) : sentence;
  };
  const changes: Partial<Strings> = {
    ...('serverTitle' in original && { serverTitle: (id, look) => opening(id, original.serverTitle(id, look)) }),
    messageLabel: (message, kind) => {
      const sentence = original.messageLabel(message, kind);
      if (!display().names?.length) return sentence;
      const [from, to] = [message.from, message.to].map((id) => named.serverName(id));
      return sentence.replace(/(?: server|节点) \d+( \S+ )\d+/, ` ${from}$1${to}`);
    },
    saysLeader: (id, ...rest) => opening(id, original.saysLeader(id, ...rest)),
    namedConfigurations: () => display().configurations ?? [],
    isLabel: (key, value) => value === '' && (display().labels?.includes(key) ?? false),
  };
  const named = { ...(wrap(original) as T), ...changes };
  originals.set(named, original);
  return named;
}

/** What the servers from 1 to `count` are called. */
export const serverNames = (count: number, t: Pick<Strings, 'serverName'>): string[] =>
  Array.from({ length: count }, (_, i) => t.serverName(i + 1));

/** A text of the engine or the page that has only servers and signs, such as `S1 S2 | S3`, with the servers' names. */
export const namesIn = (text: string, t: Pick<Strings, 'serverName'>): string =>
  text.replace(/\bS(\d+)\b/g, (_, id) => t.serverName(Number(id)));

const masked = (text: string): string => text.replace(/S(?=\d)/g, MASK);

function reworded(sentence: string, { names = [], labels = [] }: Display): string {
  let text = sentence
    .replace(SERVERS, (whole, first, last = first) => {
      const ids = Array.from({ length: last - first + 1 }, (_, i) => Number(first) + i);
      const separator = names.some((name) => name.includes(' ')) ? ', ' : ' ';
      return ids.some((id) => names[id - 1]) ? ids.map((id) => names[id - 1] || `S${id}`).join(separator) : whole;
    })
    .replaceAll(MASK, 'S');
  for (const label of labels) text = text.replaceAll(` ${label} = ${shownValue('')}`, () => ` ${label}`);
  return text;
}

function mapTexts(value: unknown, change: (text: string) => string): unknown {
  if (typeof value === 'string') return change(value);
  if (Array.isArray(value)) return value.map((one) => mapTexts(one, change));
  return isPlain(value) ? mapValues(value, (one) => mapTexts(one, change)) : value;
}

const isPlain = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

const mapValues = (object: object, change: (value: unknown) => unknown): object =>
  Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(value)]));
