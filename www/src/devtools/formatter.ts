import { ConsoleValue } from './values.js';

/** A custom formatter of Chrome and Firefox. They use it only if the user has enabled custom formatters. */
const formatter = {
  header: (value: unknown, config?: { plain?: boolean }) =>
    value instanceof ConsoleValue && !config?.plain ? ['span', {}, String(value)] : null,
  hasBody: () => true,
  body: (object: unknown) => ['div', { style: 'margin-left: 1em' }, ['object', { object, config: { plain: true } }]],
};

export function installFormatter(): void {
  const global = globalThis as { devtoolsFormatters?: unknown[] };
  global.devtoolsFormatters ??= [];
  if (!global.devtoolsFormatters.includes(formatter)) global.devtoolsFormatters.push(formatter);
}
