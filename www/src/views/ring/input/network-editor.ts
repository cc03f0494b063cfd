// The parts of the ring that change the network: drags, picking the side of a partition, and the Heal button.

import type { Strings } from '../../../i18n/index.js';
import type { Actor } from '../../../ui/actor.js';
import { dispatch } from '../../../ui/view.js';
import type { Geometry } from '../geometry/geometry.js';
import type { Size } from '../labels/placement.js';
import type { Measure } from '../labels/spots.js';
import type { RingState } from '../ring.js';
import type { RingScene } from '../scene.js';
import { Gestures } from './gestures.js';

export interface EditedRing {
  root: HTMLElement;
  svg: SVGElement;
  geometry(): Geometry;
  openLinkMenu(a: number, b: number): void;
}

interface Options {
  t: Strings;
  /** Handles the partitions that the user draws. Without it, they are dispatched as actions on the run. */
  partitions: Actor['partitions'];
  /** A drag between two servers opens the link's editor. Otherwise it opens the link's menu. */
  hasLinkEditor: boolean;
  /** The ring's name for screen readers says how to edit the network. */
  namesGestures: boolean;
  /** There is no other page around the ring, which a swipe from a server would have to scroll. */
  ownsPage(): boolean;
  /** A partition gets a Heal button. */
  offersHeal: boolean;
}

const sorted = (ids: Iterable<number>): number[] => [...ids].sort((a, b) => a - b);

export class NetworkEditor {
  readonly #ring: EditedRing;
  readonly #options: Options;
  readonly #heal = document.createElement('button');
  #state: RingState | undefined;

  constructor(ring: EditedRing, options: Options) {
    this.#ring = ring;
    this.#options = options;
    const { root, svg, geometry } = ring;
    const { t, partitions, hasLinkEditor } = options;
    const gestures = new Gestures(root, {
      geometry,
      isOffered: () => this.#state?.hasGestures === true,
      picking: () => this.#state?.picked != null,
      scrollsFromServers: () => this.#scrollsFromServers,
      takesTouch: partitions !== undefined,
      parted: (group) => this.#partition(group),
      joined: (a, b) =>
        hasLinkEditor ? dispatch(root, 'editLink', { a, b }) : ring.openLinkMenu(Math.min(a, b), Math.max(a, b)),
    });
    svg.append(gestures.element);
    Object.assign(this.#heal, {
      type: 'button',
      className: 'small heal-wall',
      textContent: t.heal,
      title: t.toolbar.healHint,
    });
    this.#heal.addEventListener('click', () => dispatch(root, 'act', { type: 'heal' }));
    root.append(this.#heal);
  }

  update(state: RingState): void {
    this.#state = state;
    const { root, svg, geometry } = this.#ring;
    const { picked, hasGestures } = state;
    const { t, namesGestures, offersHeal } = this.#options;
    svg.classList.toggle('picking', picked !== null);
    svg.classList.toggle('drawable', hasGestures);
    root.classList.toggle('is-picking', picked !== null);
    root.classList.toggle('scrolls-from-servers', this.#scrollsFromServers);
    root.classList.toggle('has-gestures', hasGestures);
    if (hasGestures && namesGestures) svg.ariaLabel ??= t.ringLabel;
    this.#heal.hidden = !geometry().label || !hasGestures || !offersHeal;
  }

  /** The room for the Heal button, if it is shown. It keeps its size when the cluster is scaled down. */
  healSize(measure: Measure): Size | null {
    const { scale } = this.#ring.geometry();
    return this.#heal.hidden
      ? null
      : { width: (measure(this.#options.t.heal, 13, true) + 22) / scale, height: 30 / scale };
  }

  placeHeal({ placement }: RingScene): void {
    const { label, scale } = this.#ring.geometry();
    const at = placement.get('wall')?.spot[1] ?? label;
    if (at && !this.#heal.hidden)
      this.#heal.style.translate = `calc(${at.x * scale}px - 50%) calc(${at.y * scale}px - 50%)`;
  }

  togglePicked(server: number): void {
    const group = new Set(this.#state?.picked);
    if (!group.delete(server)) group.add(server);
    dispatch(this.#ring.root, 'pick', sorted(group));
  }

  get #scrollsFromServers(): boolean {
    return !this.#options.partitions && !this.#options.ownsPage();
  }

  #partition(group: number[]): void {
    const others = this.#state?.frame.servers.map(({ id }) => id).filter((id) => !group.includes(id)) ?? [];
    const groups = [sorted(group), others];
    if (this.#options.partitions) this.#options.partitions.make(groups);
    else {
      dispatch(this.#ring.root, 'act', { type: 'partition', groups });
      dispatch(this.#ring.root, 'pick', null);
    }
  }
}
