import { ConsoleValue, RaftEvent } from './values.js';

const INDENT = { style: 'margin-left: 1em' };

const isEventList = (value: unknown): value is RaftEvent[] =>
  Array.isArray(value) && value.length > 0 && value.every((item) => item instanceof RaftEvent);

/** A custom formatter of Chrome and Firefox. They use it only if the user has enabled custom formatters. */
const formatter = {
  header(value: unknown, config?: { plain?: boolean }) {
    if (config?.plain) return null;
    if (isEventList(value)) return ['span', {}, value.length === 1 ? '1 event' : `${value.length} events`];
    return value instanceof ConsoleValue ? ['span', {}, String(value)] : null;
  },
  hasBody: () => true,
  body: (object: unknown) =>
    isEventList(object)
      ? ['div', INDENT, ...object.map((event) => ['div', {}, ['object', { object: event }]])]
      : ['div', INDENT, ['object', { object, config: { plain: true } }]],
};

export function installFormatter(): void {
  const global = globalThis as { devtoolsFormatters?: unknown[] };
  global.devtoolsFormatters ??= [];
  if (!global.devtoolsFormatters.includes(formatter)) global.devtoolsFormatters.push(formatter);
}
