// What the user has chosen in the builder, and the figure that it makes.

import { optionsIn } from '../../src/element/fences.js';
import { type Figure, RUN_OPTIONS } from '../embed/figure.js';

export interface Choices {
  source: 'scenario' | 'run' | 'text';
  /** `scenario`, `variant` and `rule`. */
  scenario: Attributes;
  /** The attributes of the run that the address names, unless that is a built-in scenario. */
  run: Attributes | null;
  /** `null` until the user edits the example. */
  text: string | null;
  /** All other attributes. */
  options: Attributes;
}

/** An attribute that is `undefined` is left out. */
export type Attributes = Record<string, string | undefined>;

const DEFAULT_SCENARIO = 'split-brain';

/** Starts from the figure in the page's address. */
export function choicesFor({ attributes, script }: Figure): Choices {
  const entries = Object.entries(attributes);
  const run = Object.fromEntries(entries.filter(([name]) => RUN_OPTIONS.includes(name)));
  const options = Object.fromEntries(entries.filter(([name]) => !RUN_OPTIONS.includes(name)));
  const isRun = 'src' in run || 'servers' in run;
  return {
    source: script !== undefined ? 'text' : isRun ? 'run' : 'scenario',
    scenario: { scenario: DEFAULT_SCENARIO, ...(isRun ? {} : run) },
    run: isRun ? run : null,
    text: script ?? null,
    options: { show: 'ring logs caption', ...options },
  };
}

/** `null`: there is no current run. Option lines in the text win over the form. */
export function figureOf({ source, scenario, run, text, options }: Choices, example: string): Figure | null {
  if (source === 'scenario') return { attributes: defined({ ...scenario, ...options }) };
  if (source === 'run') return run && { attributes: defined({ ...run, ...options }) };
  const script = text ?? example;
  return { attributes: defined({ ...options, ...optionsIn(script) }), script };
}

function defined(attributes: Attributes): Record<string, string> {
  return Object.fromEntries(
    Object.entries(attributes).filter((entry): entry is [string, string] => entry[1] !== undefined),
  );
}
