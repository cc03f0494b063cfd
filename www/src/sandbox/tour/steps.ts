import type { Strings } from '../../i18n/index.js';

export type StepName = keyof Strings['tour']['steps'];

const CLUSTER = '[data-slot="ring"] .ring-view';

/** The steps in order. `target` selects what is highlighted, and `keepClear` a view that must be in sight and not covered. */
export const STEPS: readonly { name: StepName; target: string; keepClear?: string }[] = [
  { name: 'play', target: '.transport [data-do="play"]', keepClear: CLUSTER },
  { name: 'crash', target: `${CLUSTER} [part~="node"]`, keepClear: CLUSTER },
  { name: 'lookBack', target: '.transport .scrubber', keepClear: CLUSTER },
  { name: 'rules', target: '.tabs [data-panel="rules"]' },
  { name: 'why', target: '.tabs [data-panel="events"]' },
  { name: 'share', target: '.corner [data-do="share"]' },
];
