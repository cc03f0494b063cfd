import type { CoreStrings, PanelStrings, Strings } from '../i18n/index.js';
import { COMMAND_EVENT, type Commands } from '../store/commands/commands.js';

/** The element that a view owns, its strings, and the prefix that keeps its ids unique. */
export interface ViewHost<T extends CoreStrings = Strings> {
  root: HTMLElement;
  t: T;
  id: string;
}

/** The same for a lazy panel. */
export type PanelHost = ViewHost<PanelStrings>;

/** Sends a command from an element up to the shell. */
export function dispatch<K extends keyof Commands>(from: Element, name: K, detail: Commands[K]): void {
  from.dispatchEvent(new CustomEvent(COMMAND_EVENT, { detail: { name, detail }, bubbles: true }));
}

export abstract class View<T extends CoreStrings = Strings> {
  readonly root: HTMLElement;
  protected readonly t: T;
  protected readonly id: string;

  constructor(host: ViewHost<T>) {
    this.root = host.root;
    this.t = host.t;
    this.id = host.id;
  }

  /** What has the focus, here or elsewhere in the playground. */
  protected get focused(): HTMLElement | null {
    return (this.root.getRootNode() as ShadowRoot).activeElement as HTMLElement | null;
  }

  protected emit<K extends keyof Commands>(
    name: K,
    ...detail: Commands[K] extends undefined ? [] : [Commands[K]]
  ): void {
    dispatch(this.root, name, detail[0] as Commands[K]);
  }
}

/** A view of a lazy panel, with the strings that are loaded with it. */
export abstract class PanelView extends View<PanelStrings> {}
