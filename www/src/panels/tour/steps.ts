import type { Strings } from '../../i18n/index.js';

export type StepName = keyof Strings['tour']['steps'];

/** The steps in order. `target` selects the highlighted control, and `keepClear` a view that the card must not cover. */
export const STEPS: readonly { name: StepName; target: string; keepClear?: string }[] = [
  { name: 'play', target: '.transport [data-do="play"]', keepClear: '[data-slot="stage"]' },
  { name: 'crash', target: '.inspector :is([data-act="crash"], [data-act="restart"])' },
  { name: 'lookBack', target: '.transport .scrubber' },
  { name: 'rules', target: '.tabs [data-panel="rules"]' },
  { name: 'why', target: '.ask-why' },
  { name: 'share', target: '.corner [data-do="share"]' },
];
