// The recorded runs of the built-in scenarios. tools/scripts/build/recorded-runs.mjs writes their modules.

import { type Columns, fromColumns } from '../../scenario/recorded/columns.js';
import { hasOnlyOptions } from '../../scenario/text-form/options.js';
import type { Source } from './source.js';

type Packed = { steps: Columns };
/** The runs of one scenario, and their indexes by `variant/rule`. */
type Runs = { indexes: Record<string, number>; runs: Packed[] };

const MODULES = import.meta.glob<{ default: string }>('./*.js', { base: '../../generated/recorded' });

/**
 * Downloads the recorded run of a built-in scenario. Returns `undefined` if there is none, or if the source also has a
 * `src`, a seed or script lines other than options.
 */
export async function packedRun({ script = '', src, scenario, variant = '', rule = '', seed }: Source) {
  if (src !== undefined || seed !== undefined || !hasOnlyOptions(script)) return undefined;
  const module = await MODULES[`./${scenario}.js`]?.();
  if (!module) return undefined;
  // Decodes without the helpers for base64 and gzip. They are in the view's chunk, which this download must not wait for.
  const bytes = Uint8Array.from(atob(module.default), (letter) => letter.charCodeAt(0));
  const json = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  const { indexes, runs }: Runs = await new Response(json).json();
  return runs[indexes[`${variant}/${rule}`] ?? -1];
}

export const textOf = (run: Packed): string => JSON.stringify({ ...run, steps: fromColumns(run.steps) });
