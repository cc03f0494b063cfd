/** The parameter of a link whose sender had gone to its step, and so saw that step's sentence. */
export const STEPPED = 'stepped';

/** How the user has come to the step that is shown. It decides which sentence stands below the cluster. */
export class Arrival {
  #position: string | undefined;
  #isStepped: boolean | undefined;
  #isReopened: boolean;

  /** `left` is for a run that opens where somebody left it, from a link or a session. */
  constructor(left?: { isStepped: boolean }) {
    this.#isStepped = left?.isStepped;
    this.#isReopened = left !== undefined;
  }

  /** Whether the user has gone to the step, as opposed to playing or pausing there. */
  get isStepped(): boolean {
    return this.#isStepped ?? false;
  }

  /** Whether the run is still where a link or a session opened it. */
  get isReopened(): boolean {
    return this.#isReopened;
  }

  /** The run is at a step that the user has not chosen, as after Redo. */
  land(): void {
    this.#position = undefined;
    this.#isStepped = false;
    this.#isReopened = false;
  }

  /** Call this after each change of the run or the player. `isAtHit`: a breakpoint has stopped playback here. */
  follow({ branch, step }: { branch: number; step: number }, isPlaying: boolean, isAtHit: boolean): void {
    const position = `${branch} ${step}`;
    const hasMoved = position !== (this.#position ?? position);
    this.#position = position;
    this.#isStepped = !isPlaying && ((this.#isStepped ?? step > 0) || hasMoved || isAtHit);
    if (hasMoved || isPlaying) this.#isReopened = false;
  }
}

/** The arrival at a run that is opened from this text or address. */
export function arrivalFrom(source: string): Arrival {
  return source.startsWith('#v1:') ? new Arrival({ isStepped: source.split('&').includes(STEPPED) }) : new Arrival();
}
