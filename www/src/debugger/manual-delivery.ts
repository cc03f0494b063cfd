// Manual delivery is part of the run, so a seek, Undo, Heal or another run can end it. The console then says so.

import { holdsEveryLink } from '../engine/links.js';
import { onSettledChange } from '../engine/settled-change.js';
import type { Cluster } from '../engine.js';
import { whileAlive } from '../store/failure.js';
import type { DebugTarget } from './target.js';

const ENDED =
  'Manual delivery has ended: messages arrive by themselves again. It is part of the run, so Heal, another run, ' +
  'and a seek or Undo to an earlier step end it. Call raft.manual(true) again.';

/** Whether every link is held. */
export const isManual = (cluster: Cluster): boolean => holdsEveryLink(cluster.frame());

export class ManualDeliveryWatch {
  readonly #target: DebugTarget;
  #stopListening: (() => void) | undefined;

  constructor(target: DebugTarget) {
    this.#target = target;
    target.onNewRun(() => this.check());
  }

  /** Watches the run from now on if it is in manual delivery, and otherwise stops. */
  restart(): void {
    const cluster = this.#target.cluster();
    this.#stopListening?.();
    const isOn = cluster && whileAlive(() => isManual(cluster));
    this.#stopListening = isOn ? onSettledChange(cluster, () => this.check()) : undefined;
  }

  /** Warns if manual delivery has ended since the last call. */
  check(): void {
    if (!this.#stopListening) return;
    this.restart();
    if (!this.#stopListening) console.warn('%s', ENDED);
  }
}
