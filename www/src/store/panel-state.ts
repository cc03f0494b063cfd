import type { Run } from '../engine/run.js';

/** The state of a panel, as plain data that IndexedDB can store. */
export interface Notes {
  /** State that applies to any run. */
  always?: unknown;
  /** State that applies only to the current run. */
  ofRun?: unknown;
}

/** A panel or job whose state survives a reload and a change of language. */
export interface Resumable {
  notes(run: Run): Notes;
  /** Restores stored state. Throws, and changes nothing, if that is damaged. */
  resume(notes: Notes, run: Run): void;
}

/** Long work in the background. It goes on while its panel is unmounted. */
export type Job = Resumable & { dispose(): void };

/** The state and the jobs of panels, whether they are mounted or not. */
export class PanelState {
  #notes: Readonly<Record<string, Notes | undefined>> = {};
  /** The run that `#notes` were taken from. */
  #run: Run | null = null;
  readonly #attached = new Map<string, Resumable>();
  readonly #jobs = new Map<string, Job>();

  /** Stores the state that the panels had with this run. Each panel gets its state when it is attached. */
  fill(notes: Readonly<Record<string, Notes | undefined>>, run: Run): void {
    this.#notes = { ...notes };
    this.#run = run;
  }

  /** Gives a panel or job its stored state. From then on, `collect` asks it for its current state. */
  attach<Part extends Resumable>(name: string, part: Part): Part {
    const notes = this.#notes[name];
    try {
      // The JSON round trip rejects data that IndexedDB can store but panels cannot handle, such as a cyclic object.
      if (notes && this.#run) part.resume(JSON.parse(JSON.stringify(notes)), this.#run);
    } catch {
      // Only the damaged state is lost.
    }
    this.#attached.set(name, part);
    return part;
  }

  /** Saves the state of the mounted panels before they are unmounted. Jobs stay attached. */
  detachViews(run: Run | null): void {
    if (run) this.fill(this.collect(run), run);
    for (const name of this.#attached.keys()) if (!this.#jobs.has(name)) this.#attached.delete(name);
  }

  /** The job of a panel, created on first use. */
  job<Kind extends Job>(name: string, create: () => Kind): Kind {
    if (!this.#jobs.has(name)) this.#jobs.set(name, this.attach(name, create()));
    return this.#jobs.get(name) as Kind;
  }

  hasJob(name: string): boolean {
    return this.#jobs.has(name);
  }

  /** The state of every panel, for the session. */
  collect(run: Run): Record<string, Notes> {
    const names = new Set([...Object.keys(this.#notes), ...this.#attached.keys()]);
    const all = [...names].map((name): [string, Notes] => {
      const part = this.#attached.get(name);
      const { always, ofRun } = part?.notes(run) ?? this.#notes[name] ?? {};
      return [name, part || run === this.#run ? { always, ofRun } : { always }];
    });
    return Object.fromEntries(all);
  }

  dispose(): void {
    for (const job of this.#jobs.values()) job.dispose();
  }
}
