import { RaftError } from '../../engine.js';
import type { AuthorWords } from '../../i18n/en-author.js';
import type { PanelStrings } from '../../i18n/index.js';
import type { Scenario } from '../../model/index.js';
import type { Problem } from '../../model/scenario-problem.js';
import type { AuthorState } from '../../state/author-state.js';
import type { Draft, Trial } from './author.js';
import { finished, MAX_SCENARIO, type Times } from './draft.js';
import type { JsonEditor } from './editor.js';
import { layOut } from './layout-json.js';
import { linkTo, rehearse } from './rehearsal.js';
import type { Ending } from './writing.js';

/** So long nobody types before the text is looked at. */
const QUIET_MS = 250;

/** Whom the stage tells what comes of a draft. */
export interface StageHooks {
  /** There is something else to be shown, and to be kept. */
  onChange: () => void;
  /** Somebody has typed another scenario. */
  onDraft: (draft: Scenario) => void;
  onFail: (error: unknown) => void;
  say: (text: string) => void;
}

type Editing = typeof import('./editing.js');

/** Where a draft is tried: every version of it is run to its end by the engine, which has the last word on what is typed, too. */
export class Stage {
  trial: Trial = { is: 'running' };
  times: Times = [];
  readonly #desk: AuthorState;
  readonly #code: HTMLElement;
  readonly #root: ShadowRoot;
  readonly #words: AuthorWords;
  readonly #hooks: StageHooks;
  #isOpen = false;
  #isOver = false;
  #editing: Promise<void> | null = null;
  #tools: Editing | null = null;
  #editor: JsonEditor | null = null;
  #problems: readonly Problem[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #turn = 0;
  /** Leads to the start of the draft; `null`: it cannot be run, or is being tried. */
  #link: string | null = null;
  /** Nobody has looked at what was typed last. */
  #isTyped = false;
  /** What the editor says is no draft, or not yet. */
  #isAhead = false;

  constructor(
    desk: AuthorState,
    { code, root }: { code: HTMLElement; root: HTMLElement },
    words: AuthorWords,
    hooks: StageHooks,
  ) {
    this.#desk = desk;
    this.#code = code;
    this.#root = root.getRootNode() as ShadowRoot;
    this.#words = words;
    this.#hooks = hooks;
    code.addEventListener('go-to', (event) => this.#editor?.goTo((event as CustomEvent<number>).detail));
  }

  /** The hash of a link to the start of the draft; `null` as long as there is nothing to be given away. */
  get link(): string | null {
    return this.#isTyped ? null : this.#link;
  }

  get isAhead(): boolean {
    return this.#isAhead;
  }

  get editor(): Draft['editor'] {
    return { isOpen: this.#isOpen, isLoading: this.#isOpen && !this.#editor, problems: this.#problems };
  }

  /** Tries a draft that was not typed; `ending` is how the run ended that it was made of. */
  show(draft: Scenario | null, ending: Ending | null): void {
    this.#desk.text = null;
    this.#isTyped = this.#isAhead = false;
    this.#problems = [];
    if (draft) this.rehearse(draft, ending);
    else this.#turn++;
    if (!this.#editor || !draft) return;
    this.#editor.text = layOut(draft);
    this.#editor.mark([]);
  }

  /** Runs a draft when nobody has changed it for a moment. */
  rehearse(draft: Scenario, ending: Ending | null): void {
    const turn = ++this.#turn;
    this.#link = null;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#rehearse(draft, ending, turn), ending ? 0 : QUIET_MS);
  }

  async #rehearse(draft: Scenario, ending: Ending | null, turn: number): Promise<void> {
    const isWanted = () => turn === this.#turn;
    try {
      const result = await rehearse(draft);
      const link = await linkTo(finished(draft));
      if (!isWanted()) return;
      const { times, endMs, claims, problems, servers } = result;
      const isComparable = ending !== null && endMs !== null && Math.abs(endMs - ending.timeMs) < 0.002;
      const isOtherwise = isComparable && servers !== ending.servers;
      this.#link = link;
      Object.assign(this, { times, trial: { is: 'done', endMs, claims, problems, isOtherwise } });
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
    this.#tools = await import('./editing.js');
    if (this.#isOver) return;
    const { text, draft } = this.#desk;
    const words = { label: this.#words.editor, phrases: this.#words.phrases };
    const doc = text ?? (draft ? layOut(draft) : '');
    this.#editor = new this.#tools.JsonEditor(this.#code, this.#root, doc, words, (typed) => this.#onInput(typed));
    if (text !== null) this.#onInput(this.#editor.text);
    this.#hooks.onChange();
  }

  /** Puts a text into the editor, as if somebody had typed it. */
  type(text: string): void {
    if (!this.#editor) return;
    this.#editor.text = text;
    // It has line ends of its own, from which places in it are counted.
    this.#onInput(this.#editor.text);
  }

  /** The text of a file. Throws why it cannot be had, in words. */
  async read(file: File, words: PanelStrings['share']): Promise<string> {
    const { name, size } = file;
    if (size > MAX_SCENARIO) throw new Error(words.tooLarge(name, size, MAX_SCENARIO));
    return file.text().catch(() => {
      throw new Error(words.unreadable(name));
    });
  }

  dispose(): void {
    this.#isOver = true;
    this.#turn++;
    clearTimeout(this.#timer);
    this.#editor?.dispose();
  }

  #onInput(text: string): void {
    this.#desk.text = text;
    this.#isTyped = this.#isAhead = true;
    const turn = ++this.#turn;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#check(text, turn), QUIET_MS);
    // It is kept from now on, also for somebody who leaves before it has been looked at.
    this.#hooks.onChange();
  }

  async #check(text: string, turn: number): Promise<void> {
    const tools = this.#tools;
    if (!tools) return;
    const isWanted = () => turn === this.#turn;
    let problems: Problem[] = [];
    try {
      const { scenario, times, endMs, claims, problems: failures } = await rehearse(text);
      if (!isWanted()) return;
      this.#hooks.onDraft(scenario);
      this.#isAhead = false;
      this.#link = null;
      const link = await linkTo(finished(scenario));
      if (!isWanted()) return;
      this.#link = link;
      this.times = times;
      this.trial = { is: 'done', endMs, claims, problems: failures, isOtherwise: false };
    } catch (error) {
      if (!isWanted()) return;
      // The engine stops at the first error. The schema finds the others.
      problems = tools.mistakesIn(text);
      if (problems.length === 0) problems = [tools.mistakeOf(error, text)];
    }
    if (problems.length !== this.#problems.length) this.#hooks.say(this.#words.saysMistakes(problems.length));
    this.#problems = problems;
    this.#editor?.mark(problems.map((problem) => ({ ...problem, message: this.#told(problem) })));
    this.#isTyped = false;
    this.#hooks.onChange();
    // The draft is still there, and may not have been tried before the mistake was made.
    const { draft } = this.#desk;
    if (problems.length > 0 && this.#link === null && draft) await this.#rehearse(draft, null, turn);
  }

  #told({ path, wrong }: Problem): string {
    const text = this.#words.wrong(wrong) ?? (wrong.kind === 'engine' ? wrong.message : '');
    return path === '' ? text : `${path}: ${text}`;
  }

  #refusal(error: unknown): Problem {
    const message = error instanceof Error ? error.message : String(error);
    return { path: '', line: 0, from: 0, to: 0, wrong: { kind: 'engine', message } };
  }
}
