// Decides which surface an element is. `store/surface.ts` says what each one offers.

import { computed, type ReadonlySignal } from '@preact/signals-core';
import type { Store } from '../store/store.js';
import { SURFACES, type Surface, type SurfaceName } from '../store/surface.js';
import type { LookKind } from './panel-layout.js';

/** All that the choice depends on. */
export interface Situation {
  /** The look that is mounted. After a change of attributes, it stays until the code of the next one has arrived. */
  kind: LookKind;
  /** The site marks its own figures with the private attributes `data-film` and `data-untaught`. */
  element: Pick<Element, 'hasAttribute'>;
  /** The page that the element is on. */
  page: Address;
  /** The page that opens the element's links. */
  home: Address | null;
}

type Address = Pick<URL, 'origin' | 'pathname'>;

export function chooseSurface({ kind, element, page, home }: Situation): SurfaceName {
  if (kind === 'lesson' || kind === 'challenge') return kind;
  if (kind === 'figure') {
    if (element.hasAttribute('data-film')) return 'film';
    return element.hasAttribute('data-untaught') ? 'firstPage' : 'post';
  }
  // The site is the page that the application's own links lead to.
  return home && pageOf(home) === pageOf(page) ? 'site' : 'embedded';
}

/** The surface of an element. It is chosen again when the look or the home changes. */
export function followSurface(store: Store, element: Element, kind: ReadonlySignal<LookKind>): ReadonlySignal<Surface> {
  return computed(() => SURFACES[chooseSurface({ kind: kind.value, element, page: location, home: store.state.home })]);
}

/** The surface of the second run of a figure that compares two. */
export const secondRunOf = (first: Surface): Surface => (first === SURFACES.lesson ? SURFACES.secondRun : first);

/** The site marks its own pages with a private attribute. A lesson or the Sandbox can also be on an author's page. */
export const isOnSite = (): boolean => document.documentElement.hasAttribute('data-raft-site');

const pageOf = ({ origin, pathname }: Address): string => origin + pathname.replace(/index\.html$/, '');
