// The JavaScript editor. It is in a shadow root, where CodeMirror needs no `<style>` element, which the site's CSP forbids.

import {
  acceptCompletion,
  autocompletion,
  type CompletionContext,
  closeBrackets,
  closeBracketsKeymap,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from '@codemirror/commands';
import { javascript, javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { search, searchKeymap } from '@codemirror/search';
import { Annotation, Compartment, EditorState, type Extension, StateEffect, StateField } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  highlightActiveLine,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import type { Language } from '../../src/i18n/index.js';
import { insertTypedText } from '../../src/ui/controls/typed-text.js';
import { completeRaft } from './completion.js';
import { THEME } from './editor-theme.js';
import { STRINGS } from './strings.js';

/** Marks changes that the page made, as opposed to typing. */
const fromPage = Annotation.define<boolean>();
const words = new Compartment();

const setMark = StateEffect.define<number[]>();
const MARK = Decoration.line({ class: 'cm-failedLine' });
/** Positions in the line of the failure and in its callers. They move with the text. */
const mark = StateField.define<number[]>({
  create: () => [],
  update(positions, { effects, changes }) {
    for (const effect of effects) if (effect.is(setMark)) return effect.value;
    return positions.map((position) => changes.mapPos(position, 1));
  },
  provide: (field) =>
    EditorView.decorations.compute([field, 'doc'], (state) => {
      const [position] = state.field(field);
      return position === undefined ? Decoration.none : Decoration.set(MARK.range(state.doc.lineAt(position).from));
    }),
});

export class CodeEditor {
  readonly #view: EditorView;
  readonly #onInput: (source: string) => void;
  #language: Language = 'en';
  /** The learner's own code with its undo history, while other code is shown. */
  #own: EditorState | null = null;

  constructor(host: HTMLElement, source: string, onInput: (source: string) => void) {
    this.#onInput = onInput;
    const root = host.attachShadow({ mode: 'open' });
    this.#view = new EditorView({ state: this.#stateOf(source, false), parent: root, root });
  }

  setLanguage(language: Language): void {
    this.#language = language;
    this.#view.dispatch({ effects: words.reconfigure(this.#words()) });
  }

  /** Shows the learner's own code. A difference from what the editor had is a change that can be undone. */
  showOwn(source: string): void {
    if (this.#own) {
      this.#view.setState(this.#own);
      this.#own = null;
      this.setLanguage(this.#language);
      this.#scrollTo(this.#view.state.selection.main.head);
    }
    const before = this.#view.state.doc.toString();
    if (source === before) return;
    // The cursor and the scroll position stay where the text is the same.
    let from = 0;
    while (from < source.length && source[from] === before[from]) from++;
    this.#view.dispatch({
      changes: { from, to: before.length, insert: source.slice(from) },
      effects: setMark.of([]),
      annotations: [fromPage.of(true), isolateHistory.of('full')],
    });
  }

  /** Shows other code, which cannot be edited. */
  showPreview(source: string): void {
    this.#own ??= this.#view.state;
    this.#view.setState(this.#stateOf(source, true));
    this.#scrollTo(0);
  }

  /** Keeps track of lines, counted from 1. Marks the first, and scrolls to it. */
  markLines(lines: number[]): void {
    const { doc } = this.#view.state;
    const positions = lines.every((line) => line >= 1 && line <= doc.lines)
      ? lines.map((line) => doc.line(line).from)
      : [];
    this.#view.dispatch({ effects: setMark.of(positions) });
    if (positions[0] !== undefined) this.#scrollTo(positions[0]);
  }

  /** Puts the cursor into one of the lines that `markLines` was given. */
  goToMark(index: number): void {
    const position = this.#view.state.field(mark)[index];
    if (position !== undefined) {
      const { from, text } = this.#view.state.doc.lineAt(position);
      this.#view.dispatch({ selection: { anchor: from + text.length - text.trimStart().length } });
      this.#scrollTo(position);
    }
    this.focus();
  }

  focus(): void {
    this.#view.focus();
  }

  #scrollTo(position: number): void {
    this.#view.dispatch({ effects: EditorView.scrollIntoView(position, { y: 'center' }) });
  }

  #words(): Extension {
    const t = STRINGS[this.#language];
    return [
      EditorState.phrases.of(t.editorPhrases),
      EditorView.contentAttributes.of({ 'aria-label': t.editorLabel, tabindex: '0' }),
    ];
  }

  #stateOf(doc: string, isReadOnly: boolean): EditorState {
    const extensions = [
      javascript(),
      javascriptLanguage.data.of({
        autocomplete: (context: CompletionContext) => completeRaft(context, this.#language),
      }),
      autocompletion({ icons: false }),
      lineNumbers(),
      history(),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      highlightActiveLine(),
      highlightSpecialChars(),
      search({ top: true }),
      EditorView.lineWrapping,
      mark,
      THEME,
      words.of(this.#words()),
      EditorState.readOnly.of(isReadOnly),
      keymap.of([
        // The page runs the tests.
        { key: 'Mod-Enter', run: () => true },
        { key: 'Tab', run: acceptCompletion },
        indentWithTab,
        ...closeBracketsKeymap,
        ...defaultKeymap,
        ...historyKeymap,
        ...searchKeymap,
      ]),
      EditorView.domEventHandlers({
        beforeinput: insertTypedText,
        // The page opens a file that is dropped.
        drop: ({ dataTransfer }) => dataTransfer?.types.includes('Files') ?? false,
      }),
      EditorView.updateListener.of(({ docChanged, state, transactions }) => {
        if (docChanged && !transactions.some((one) => one.annotation(fromPage))) this.#onInput(state.doc.toString());
      }),
    ];
    return EditorState.create({ doc, extensions });
  }
}
