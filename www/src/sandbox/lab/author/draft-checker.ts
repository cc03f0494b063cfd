import type { Scenario } from '../../../analysis/index.js';
import { failureOf } from '../../../engine/error.js';
import { RaftError } from '../../../engine.js';
import type { AuthorWords } from '../../../i18n/en/features/author.js';
import type { Problem } from '../../../scenario/scenario-problem.js';
import type { AuthorState } from '../../../store/author-state.js';
import type { AuthorDraft, Trial } from './author.js';
import { finished, type Times } from './draft.js';
import { dryRun, linkTo } from './dry-run.js';
import type { JsonEditor } from './editor.js';
import { layOut } from './layout-json.js';

/** How long after the last edit the draft is checked. */
const QUIET_MS = 250;

/** How the checker reports to the panel. */
export interface CheckerHooks {
  /** The view and the stored session need an update. */
  onChange: () => void;
  /** The editor's text has become a valid scenario. */
  onDraft: (draft: Scenario) => void;
  onFail: (error: unknown) => void;
  say: (text: string) => void;
}

type Editing = typeof import('./editor-entry.js');

const actionsKey = ({ script }: Scenario): string =>
  JSON.stringify(script.flatMap((line) => (line.do ? [line.atMs, line.do] : [])));

/** Runs each version of the draft in the engine, and manages the JSON editor. The engine decides whether a text is valid. */
export class DraftChecker {
  trial: Trial = { is: 'running' };
  times: Times = [];
  readonly #author: AuthorState;
  readonly #code: HTMLElement;
  readonly #root: ShadowRoot;
  readonly #words: AuthorWords;
  readonly #hooks: CheckerHooks;
  #isOpen = false;
  #isOver = false;
  #editing: Promise<void> | null = null;
  #tools: Editing | null = null;
  #editor: JsonEditor | null = null;
  #problems: readonly Problem[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #turn = 0;
  /** The link to the draft. `null`: it cannot run, or is being checked. */
  #link: string | null = null;
  /** The editor's text has not been checked yet. */
  #isTyped = false;
  /** The editor's text is invalid or unchecked, so it differs from the draft. */
  #isAhead = false;
  /** When the recorded draft departs from its run. That holds until its actions are edited. */
  #divergence: { timeMs: number | null; actions: string } | null = null;

  constructor(
    author: AuthorState,
    { code, root }: { code: HTMLElement; root: HTMLElement },
    words: AuthorWords,
    hooks: CheckerHooks,
  ) {
    this.#author = author;
    this.#code = code;
    this.#root = root.getRootNode() as ShadowRoot;
    this.#words = words;
    this.#hooks = hooks;
    code.addEventListener('go-to', (event) => this.#editor?.goTo((event as CustomEvent<number>).detail));
  }

  /** The URL hash of the draft. `null` while there is nothing valid to export. */
  get link(): string | null {
    return this.#isTyped ? null : this.#link;
  }

  get isAhead(): boolean {
    return this.#isAhead;
  }

  get editor(): AuthorDraft['editor'] {
    return { isOpen: this.#isOpen, isLoading: this.#isOpen && !this.#editor, problems: this.#problems };
  }

  /** Checks a draft that did not come from the editor. One that was just recorded comes with its `divergenceMs`. */
  show(draft: Scenario | null, divergenceMs?: number | null): void {
    const isRecorded = draft !== null && divergenceMs !== undefined;
    if (isRecorded) this.#divergence = { timeMs: divergenceMs, actions: actionsKey(draft) };
    this.#author.text = null;
    this.#isTyped = this.#isAhead = false;
    this.#problems = [];
    if (draft) this.dryRun(draft, isRecorded ? 0 : QUIET_MS);
    else this.#turn++;
    if (!this.#editor || !draft) return;
    this.#editor.text = layOut(draft);
    this.#editor.mark([]);
  }

  /** Shows a draft and a text that were restored from storage. */
  reload(): void {
    const { draft, text } = this.#author;
    this.show(draft);
    if (text === null) return;
    this.#author.text = text;
    this.type(text);
    this.open(true).catch(this.#hooks.onFail);
  }

  /** Schedules a dry run of the draft. */
  dryRun(draft: Scenario, delayMs = QUIET_MS): void {
    const turn = ++this.#turn;
    this.#link = null;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#dryRun(draft, turn), delayMs);
  }

  async #dryRun(draft: Scenario, turn: number): Promise<void> {
    const isWanted = () => turn === this.#turn;
    try {
      const result = await dryRun(draft);
      const link = await linkTo(finished(draft));
      if (!isWanted()) return;
      const { times, endMs, claims, problems } = result;
      const divergenceMs = this.#divergence?.actions === actionsKey(draft) ? this.#divergence.timeMs : null;
      this.#link = link;
      Object.assign(this, { times, trial: { is: 'done', endMs, claims, problems, divergenceMs } });
    } catch (error) {
      if (!isWanted()) return;
      this.trial = { is: 'refused', problem: this.#refusal(error) };
      if (!(error instanceof RaftError)) this.#hooks.onFail(error);
    }
    this.#hooks.onChange();
  }

  /** Opens the editor, which is fetched then, or closes it. */
  async open(isOpen: boolean): Promise<void> {
    this.#isOpen = isOpen;
    this.#hooks.onChange();
    if (!isOpen || this.#editor) return;
    this.#editing ??= this.#makeEditor();
    try {
      await this.#editing;
    } catch (error) {
      // A failed download may work the next time.
      this.#editing = null;
      this.#isOpen = false;
      throw error;
    }
  }

  async #makeEditor(): Promise<void> {
    this.#tools = await import('./editor-entry.js');
    if (this.#isOver) return;
    const { text, draft } = this.#author;
    const words = { label: this.#words.editor, phrases: this.#words.phrases };
    const doc = text ?? (draft ? layOut(draft) : '');
    this.#editor = new this.#tools.JsonEditor(this.#code, this.#root, doc, words, (typed) => this.#onInput(typed));
    if (text !== null) this.#onInput(this.#editor.text);
    this.#hooks.onChange();
  }

  /** Puts a text into the editor as if it had been typed. */
  type(text: string): void {
    if (!this.#editor) return;
    this.#editor.text = text;
    // The editor normalises line endings, and error positions refer to its text.
    this.#onInput(this.#editor.text);
  }

  dispose(): void {
    this.#isOver = true;
    this.#turn++;
    clearTimeout(this.#timer);
    this.#editor?.dispose();
  }

  #onInput(text: string): void {
    this.#author.text = text;
    this.#isTyped = this.#isAhead = true;
    const turn = ++this.#turn;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#check(text, turn), QUIET_MS);
    // Store the text now, in case the user leaves before it is checked.
    this.#hooks.onChange();
  }

  async #check(text: string, turn: number): Promise<void> {
    const tools = this.#tools;
    if (!tools) return;
    const isWanted = () => turn === this.#turn;
    let problems: Problem[] = [];
    try {
      const { scenario, times, endMs, claims, problems: failures } = await dryRun(text);
      if (!isWanted()) return;
      this.#hooks.onDraft(scenario);
      this.#isAhead = false;
      this.#link = null;
      const link = await linkTo(finished(scenario));
      if (!isWanted()) return;
      this.#link = link;
      this.times = times;
      this.trial = { is: 'done', endMs, claims, problems: failures, divergenceMs: null };
    } catch (error) {
      if (!isWanted()) return;
      // The engine stops at the first error. The schema finds the others.
      problems = tools.errorsIn(text);
      if (problems.length === 0) problems = [tools.engineError(error, text)];
    }
    if (problems.length !== this.#problems.length) this.#hooks.say(this.#words.saysMistakes(problems.length));
    this.#problems = problems;
    this.#editor?.mark(problems.map((problem) => ({ ...problem, message: this.#describe(problem) })));
    this.#isTyped = false;
    this.#hooks.onChange();
    // The last valid draft can still be exported, so it needs a link.
    const { draft } = this.#author;
    if (problems.length > 0 && this.#link === null && draft) await this.#dryRun(draft, turn);
  }

  #describe({ path, wrong }: Problem): string {
    const text = this.#words.wrong(wrong);
    return path === '' ? text : `${path}: ${text}`;
  }

  #refusal(error: unknown): Problem {
    return { path: '', line: 0, from: 0, to: 0, wrong: { kind: 'engine', failure: failureOf(error) } };
  }
}
