import { layoutOf } from '../model/tabs.js';
import type { UiState } from '../state/ui-state.js';
import type { PanelName } from './registry.js';

/** The element's `controls` attribute: `none` and `mini` are figures, `full` is the application. */
export type Controls = 'none' | 'mini' | 'full';

/** The panels of each layout, besides its open tab. */
const LAYOUTS = {
  none: ['scenario', 'stage', 'transport'],
  mini: ['scenario', 'stage', 'logs', 'transport'],
  sandbox: ['scenario', 'toolbar', 'stage', 'logs', 'transport'],
  lab: ['scenario', 'transport'],
} satisfies Record<string, PanelName[]>;

/** The panels that are visible in this state. */
export function visiblePanels(
  controls: Controls,
  state: UiState,
  hasViolations: boolean,
  isRecording = false,
): PanelName[] {
  const isFull = controls === 'full';
  const panels: (PanelName | false)[] = [
    ...LAYOUTS[isFull ? layoutOf(state.tab) : controls],
    hasViolations && 'violations',
    isFull && state.tab,
    isFull && state.tab === 'events' && state.asksWhy && 'why',
    isFull && isRecording && state.tab !== 'author' && 'recording',
    isFull && state.sharing && 'share',
    state.help && 'help',
    state.tour !== null && 'tour',
  ];
  return panels.filter((name) => name !== false);
}
