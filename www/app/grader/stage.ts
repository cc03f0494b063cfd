// The Build page's right-hand pane: the learner's cluster in the playground's own views, as a recorded run and without wasm.

import { allStyles } from '../../src/element/assembly/application.js';
import { LiveStore } from '../../src/store/live/live-store.js';
import { NO_MARKUP } from '../../src/store/page-services.js';
import { SURFACES } from '../../src/store/surface.js';
import '../../src/engine/wording/catalog.js';
import type { OwnFields } from '../../../course/grader/events.js';
import type { Failure, Recording, Source, Stage, Trial } from '../../../course/grader/types.js';
import { en } from '../../src/i18n/en/index.js';
import { type Language, languageIn, loadStrings, type Strings } from '../../src/i18n/index.js';
import { RenderScheduler } from '../../src/shell/scheduler.js';
import { errorText } from '../../src/store/failure.js';
import { Store } from '../../src/store/store.js';
import { sheetOf } from '../../src/ui/sheet.js';
import type { Runner, RunnerError } from './runner/client.js';
import { StageSession } from './stage/session.js';
import { StageShell } from './stage/shell.js';
import css from './stage/stage.css?inline';
import { WORDS } from './stage/strings.js';

export interface StageEvents {
  /** A run by hand has reached a failure, or a request of the pane has no result. `null`: that no longer applies. */
  onProblem(problem: Failure | RunnerError | null): void;
}

/** The ratio of simulated time to real time at which a message of 2 to 10 ms can be followed. */
const SPEED = 0.02;
/** The events whose index or reason the host works out from the request and the state. The node reports neither. */
const DERIVED: readonly string[] = ['appendAccepted', 'appendRejected', 'voteDenied', 'messageIgnored'];

export class StagePane {
  readonly #root: ShadowRoot;
  readonly #scheduler = new RenderScheduler();
  readonly #store: Store;
  readonly #session: StageSession;
  #shell: StageShell;
  #language: Language = 'en';

  constructor(parent: HTMLElement, runner: Runner, events: StageEvents) {
    const host = parent.appendChild(document.createElement('div'));
    host.className = 'own-cluster';
    this.#root = host.attachShadow({ mode: 'open' });
    this.#root.adoptedStyleSheets = [allStyles(), sheetOf(css)];
    const motion = matchMedia('(prefers-reduced-motion: reduce)');
    this.#store = new Store(
      en,
      {
        scheduler: this.#scheduler,
        markup: { ...NO_MARKUP, surface: () => SURFACES.build },
        // It may ask for another recording, which is not for a drawing to do.
        notify: (type) => (type === 'step' || type === 'ready') && queueMicrotask(() => this.#session.follow()),
        announce: (kind, text) => this.#shell.announcer.say(kind, text),
      },
      { speed: SPEED, still: motion.matches },
    );
    this.#store.loader.createLiveStore(LiveStore);
    motion.addEventListener('change', () => this.#store.set({ still: motion.matches }));
    this.#session = new StageSession(this.#store, runner, (problem) => events.onProblem(problem));
    this.#shell = this.#mount(en);
  }

  setLanguage(language: Language): void {
    if (language === this.#language) return;
    this.#language = language;
    loadStrings(language).then(
      (t) => {
        if (language !== this.#language) return;
        this.#shell.dispose();
        this.#store.say('');
        this.#shell = this.#mount(t);
      },
      (error) => this.#store.say(errorText(error, this.#store.t), true),
    );
  }

  /** Plays a cluster without faults, on which the user can act. It rejects with a `RunnerError`. */
  run(source: Source, stage: Stage): Promise<void> {
    return this.#session.run(source, stage);
  }

  /** Shows the run of a test, paused at its failure. It rejects with a `RunnerError`. */
  open(source: Source, trial: Trial): Promise<Recording> {
    return this.#session.open(source, trial);
  }

  /** Whether the pane shows the run of a test, and not the one with this hash. */
  showsOtherTest(hash: string): boolean {
    const shown = this.#session.shown.peek();
    return shown !== null && !shown.isByHand && shown.hash !== hash;
  }

  /** Debugs the call that the failure blames. Resolves when that call has returned. */
  async debug(): Promise<void> {
    const { calls = [], failure } = this.#session.shown.value ?? {};
    const blamed = calls.find(({ call }) => call === failure?.call) ?? calls.at(-1);
    if (blamed) await this.#session.debug(blamed);
  }

  /** Shows the deciding step with its causes. */
  why(): void {
    const { run } = this.#store;
    if (!run) return;
    this.#shell.dispatch({ name: 'seekStep', detail: run.frame().header.headStep });
    const event = run.violations().at(-1)?.event ?? run.frame().header.events - 1;
    this.#shell.dispatch(event < 0 ? { name: 'why', detail: null } : { name: 'explain', detail: event });
    // The causes are listed oldest first, and the pane has room for only a few.
    void this.#shell.mount('why').then(() => {
      const panel = this.#shell.slot('why').parentElement;
      panel?.scrollTo({ top: this.#shell.slot('why').offsetHeight - panel.clientHeight });
    });
  }

  pause(): void {
    this.#store.player?.pause();
  }

  /**
   * The event of a failure that is no invariant's has no sentence of its own, so it gets the failure's. Other events say what the
   * node really sent, and what the host derived.
   */
  #withOwnEvents(t: Strings): Strings {
    const language = languageIn(t.tag);
    const words = WORDS[language];
    const happened: Strings['happened'] = (event) => {
      const isOwn = event.kind === 'violated' && event.data.invariant === null;
      const text = (isOwn && this.#session.shown.peek()?.failure?.text[language]) || t.happened(event);
      const { fields, isDerived } = event.data as Partial<OwnFields>;
      if (typeof fields === 'string') return words.withFields(text, fields, isDerived === true);
      return DERIVED.includes(event.kind) ? words.derived(text) : text;
    };
    return { ...t, happened };
  }

  #mount(strings: Strings): StageShell {
    const t = this.#withOwnEvents(strings);
    this.#store.t = t;
    return new StageShell(this.#root, this.#store, this.#scheduler, this.#session, this.#store.named(t));
  }
}
