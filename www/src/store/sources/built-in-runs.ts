// The recorded runs of the built-in scenarios. tools/scripts/build/recorded-runs.mjs writes their modules.

import { type Columns, fromColumns } from '../../scenario/recorded/columns.js';
import { hasOnlyOptions } from '../../scenario/text-form/options.js';
import type { Source } from './source.js';

type Packed = { steps: Columns };
/** The runs of one scenario, by `variant/rule`. */
type Runs = Record<string, Packed | (() => Promise<{ default: Packed }>)>;

const MODULES = import.meta.glob<{ default: Runs }>('./*.js', { base: '../../generated/recorded' });

/**
 * Downloads the recorded run of a built-in scenario. Returns `undefined` if there is none, or if the source also has a
 * `src`, a seed or script lines other than options.
 */
export async function packedRun({ script = '', src, scenario, variant = '', rule = '', seed }: Source) {
  if (src !== undefined || seed !== undefined || !hasOnlyOptions(script)) return undefined;
  const found = (await MODULES[`./${scenario}.js`]?.())?.default[`${variant}/${rule}`];
  return typeof found === 'function' ? (await found()).default : found;
}

export const textOf = (run: Packed): string => JSON.stringify({ ...run, steps: fromColumns(run.steps) });
