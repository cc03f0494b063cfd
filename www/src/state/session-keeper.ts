import type { AuthorNotes } from './author-state.js';
import { originOf, type Session } from './session.js';
import type { SessionStore } from './session-store.js';
import type { Source } from './source.js';
import { readTab } from './tab.js';

/** Stores the session if the page asks for that, and only then downloads the code for it. */
export class SessionKeeper {
  readonly #read: () => Session | null;
  #keeping: Promise<SessionStore | null> | null = null;
  #keeper: SessionStore | null = null;

  /** `read` says what is to be kept. */
  constructor(read: () => Session | null) {
    this.#read = read;
  }

  /** Starts storing under this name. Resolves to the stored session, if it should be restored. */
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

  /** The author's draft that this tab stored with another run. Call it before the first write. */
  async left(): Promise<AuthorNotes | null> {
    if (readTab() === null) return null;
    const { author } = (await (await this.#keeping)?.take()) ?? {};
    return author && (author.draft !== null || author.text !== null) ? author : null;
  }

  /** Schedules a write. */
  ask(): void {
    this.#keeper?.ask();
  }

  forget(): void {
    void this.#keeper?.forget();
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
      this.#keeper = keeper;
      this.ask();
    });
  }
}

/** Following a link opens that link. Reloading it restores the session that began with it. */
function isFollowed({ src }: Source): boolean {
  const [entry] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return (src?.startsWith('#') ?? false) && entry?.type === 'navigate';
}
