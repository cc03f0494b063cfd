import type { Run } from '../engine/run.js';
import type { CoreStrings } from '../i18n/index.js';
import type { FigureOptions } from '../scenario/presentation/figure.js';
import type { Command } from '../store/commands/commands.js';
import type { LiveStore } from '../store/live/live-store.js';
import type { Store } from '../store/store.js';
import type { UiState } from '../store/ui-state.js';
import type { PanelContext, RunPanel } from '../ui/panel.js';
import type { KeyContext, Press } from './keyboard.js';
import type { PanelName } from './registry.js';
import type { Shell } from './shell.js';

/** The frames that an element can have. Its surface is chosen from this. */
export type LookKind = 'application' | 'figure' | 'lesson' | 'challenge';

/** What a shell shows, and how it is operated. The application, a figure, a baseline design and a challenge each supply one. */
export interface PanelLayout extends Panels {
  kind: LookKind;
  styles: CSSStyleSheet;
  /** The markup around the panels. Each `data-slot` is the root of the panel of that name, and Lit leaves its children alone. */
  frame(props: FrameProps): unknown;
  /** The panels that are visible now. It is called again whenever a signal that it read changes. */
  visible(): (PanelName | false)[];
  /** When this changes, all panels are drawn in the same frame. While it is `undefined`, text may lag behind what moves. */
  instant?(): string | undefined;
  /** The commands for a key press. `null` leaves the key to the browser. */
  keys(press: Press, situation: KeyContext): Command[] | null;
  /** Called after the shell has first drawn the frame into `container`. */
  onMount?(shell: Shell, container: HTMLElement): void;
  /** Called when the page has named a tab, to bring its panel into view. */
  revealTab?(container: HTMLElement): void;
}

export interface Panels {
  /** Whether the panel can show the run. */
  serves(run: Run, name: PanelName): boolean;
  mount(name: PanelName, context: Omit<PanelContext, 't'>): RunPanel | Promise<RunPanel>;
}

export interface FrameProps {
  /** Prefix that keeps ids unique. */
  id: string;
  state: UiState;
  visible: ReadonlySet<PanelName>;
  run: Run | null;
  /** The abilities that the run lacks, separated by spaces. `ui/controls.css` hides the controls that need them. */
  lacks: string;
  dispatch(command: Command): void;
}

/** The code and strings that an element has downloaded, for one language. */
export interface LoadedCode {
  t: CoreStrings;
  /** Absent in a recorded figure. */
  LiveStore?: typeof LiveStore;
  /** `figure` is `null` if the element asks for the application. */
  look(store: Store, figure: FigureOptions | null, root: ShadowRoot): PanelLayout;
}
