import type { AuthorNotes } from './author-state.js';
import { originOf, type Session } from './session.js';
import type { SessionStore } from './session-store.js';
import type { Source } from './source.js';
import { readTab } from './tab.js';

/** Keeps the session of a playground, if the page wants that; what it takes is fetched only then. */
export class SessionKeeper {
  readonly #read: () => Session | null;
  #keeping: Promise<SessionStore | null> | null = null;
  #keeper: SessionStore | null = null;

  /** `read` says what is to be kept. */
  constructor(read: () => Session | null) {
    this.#read = read;
  }

  /** From now on the session is kept under this name. What was kept of it before, if it is to be gone on with. */
  async begin(name: string, source: Source): Promise<Session | null> {
    // A tab that has kept nothing yet need not wait.
    const mayHave = readTab() !== null && !isFollowed(source);
    if (!this.#keeping)
      this.#use(
        import('./session-store.js').then(({ SessionStore }) => SessionStore.open(name, this.#read)).catch(() => null),
      );
    if (!mayHave) return null;
    const session = await (await this.#keeping)?.take();
    return session?.origin === originOf(source) ? session : null;
  }

  /** What was written in this tab about another run; to be asked for before anything else is kept. */
  async left(): Promise<AuthorNotes | null> {
    if (readTab() === null) return null;
    const { author } = (await (await this.#keeping)?.take()) ?? {};
    return author && (author.draft !== null || author.text !== null) ? author : null;
  }

  /** Something has changed. */
  ask(): void {
    this.#keeper?.ask();
  }

  forget(): void {
    void this.#keeper?.forget();
  }

  /** Goes on for another playground. */
  take(other: SessionKeeper): void {
    const keeping = other.#keeping;
    other.#keeping = null;
    other.#keeper = null;
    if (keeping) this.#use(keeping);
  }

  dispose(): void {
    void this.#keeping?.then((keeper) => keeper?.dispose());
    this.#keeping = null;
    this.#keeper = null;
  }

  #use(keeping: Promise<SessionStore | null>): void {
    this.#keeping = keeping;
    void keeping.then((keeper) => {
      if (this.#keeping !== keeping) return;
      keeper?.readFrom(this.#read);
      this.#keeper = keeper;
      this.ask();
    });
  }
}

/** A link that somebody follows wins over what was kept; one that is only loaded again is what was gone on from. */
function isFollowed({ src }: Source): boolean {
  const [entry] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return (src?.startsWith('#') ?? false) && entry?.type === 'navigate';
}
