import { history, historyKeymap, standardKeymap } from '@codemirror/commands';
import { jsonLanguage } from '@codemirror/lang-json';
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { type Diagnostic, lintKeymap, setDiagnostics } from '@codemirror/lint';
import { Annotation, Compartment, EditorState, type Extension } from '@codemirror/state';
import { EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { insertTypedText } from '../../../ui/controls/typed-text.js';

export interface EditorWords {
  label: string;
  /** Translations of CodeMirror's own strings. */
  phrases: Record<string, string>;
}

/** Marks changes that the panel made, as opposed to typing. */
const fromPage = Annotation.define<boolean>();

/** Longer texts are not highlighted, because parsing them blocks the page. */
const MAX_COLOURED = 60_000;
const PLAIN: Extension = [];
const language = new Compartment();
const languageOf = ({ length }: { length: number }): Extension => (length > MAX_COLOURED ? PLAIN : jsonLanguage);
const colourIfShort = EditorState.transactionExtender.of(({ startState, newDoc }) =>
  languageOf(newDoc) === language.get(startState) ? null : { effects: language.reconfigure(languageOf(newDoc)) },
);

/** The JSON editor. It displays errors but does not validate. */
export class JsonEditor {
  readonly #view: EditorView;

  constructor(parent: HTMLElement, root: ShadowRoot, doc: string, words: EditorWords, onInput: (text: string) => void) {
    const extensions = [
      language.of(languageOf(doc)),
      lineNumbers(),
      history(),
      colourIfShort,
      indentOnInput(),
      bracketMatching(),
      highlightActiveLine(),
      syntaxHighlighting(COLOURS),
      LOOK,
      EditorView.lineWrapping,
      keymap.of([...standardKeymap, ...historyKeymap, ...lintKeymap]),
      EditorState.phrases.of(words.phrases),
      EditorView.contentAttributes.of({ 'aria-label': words.label }),
      EditorView.domEventHandlers({
        beforeinput: insertTypedText,
        // A file that is dropped is opened by the playground.
        drop: ({ dataTransfer }) => dataTransfer?.types.includes('Files') ?? false,
      }),
      EditorView.updateListener.of(({ docChanged, state, transactions }) => {
        if (docChanged && !transactions.some((one) => one.annotation(fromPage))) onInput(state.doc.toString());
      }),
    ];
    this.#view = new EditorView({ doc, extensions, parent, root });
  }

  get text(): string {
    return this.#view.state.doc.toString();
  }

  /** Replaces the text, as a change that can be undone. */
  set text(given: string) {
    const text = given.replaceAll(/\r\n?/g, '\n');
    const before = this.text;
    if (text === before) return;
    const most = Math.min(text.length, before.length);
    let from = 0;
    let kept = 0;
    while (from < most && text[from] === before[from]) from++;
    while (from + kept < most && text[text.length - 1 - kept] === before[before.length - 1 - kept]) kept++;
    const changes = { from, to: before.length - kept, insert: text.slice(from, text.length - kept) };
    this.#view.dispatch({ changes, annotations: fromPage.of(true) });
  }

  /** Underlines errors in the current text. */
  mark(mistakes: readonly { from: number; to: number; message: string }[]): void {
    const { length } = this.#view.state.doc;
    const diagnostics = mistakes.map(
      ({ from, to, message }): Diagnostic => ({
        from: Math.min(from, length),
        to: Math.min(Math.max(to, from), length),
        severity: 'error',
        message,
      }),
    );
    this.#view.dispatch(setDiagnostics(this.#view.state, diagnostics));
  }

  /** Goes to a place in the text. */
  goTo(at: number): void {
    const anchor = Math.min(at, this.#view.state.doc.length);
    this.#view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
    this.#view.focus();
  }

  focus(): void {
    this.#view.focus();
  }

  dispose(): void {
    this.#view.destroy();
  }
}

const COLOURS = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--raft-accent)' },
  { tag: tags.string, color: 'var(--raft-leader)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--raft-candidate)' },
  { tag: tags.punctuation, color: 'var(--raft-muted)' },
]);

const LOOK = EditorView.theme({
  '&': {
    maxHeight: 'max(300px, 100dvh - 380px)',
    border: '1px solid var(--raft-line-strong)',
    borderRadius: 'var(--raft-radius-small)',
    backgroundColor: 'var(--raft-sunken)',
    color: 'var(--raft-ink)',
    fontSize: '12px',
    overflow: 'hidden',
  },
  '&.cm-focused': { outline: '3px solid var(--raft-focus)', outlineOffset: '-2px' },
  '.cm-scroller': {
    fontFamily: 'ui-monospace, monospace',
    lineHeight: '1.6',
    overflow: 'auto',
    scrollbarWidth: 'thin',
  },
  '.cm-content': { caretColor: 'var(--raft-ink)', padding: '6px 0' },
  '.cm-cursor': { borderLeftColor: 'var(--raft-ink)' },
  '.cm-gutters': {
    border: 'none',
    backgroundColor: 'var(--raft-sunken)',
    color: 'var(--raft-muted)',
    fontVariantNumeric: 'tabular-nums',
  },
  '.cm-activeLine': { backgroundColor: 'var(--raft-surface)' },
  '&.cm-focused .cm-matchingBracket, .cm-matchingBracket': {
    backgroundColor: 'color-mix(in srgb, var(--raft-accent) 22%, transparent)',
  },
  '&.cm-focused .cm-nonmatchingBracket, .cm-nonmatchingBracket': { backgroundColor: 'var(--raft-danger-soft)' },
  '.cm-content ::selection': { backgroundColor: 'color-mix(in srgb, var(--raft-accent) 30%, transparent)' },
  '.cm-lintRange-error': {
    backgroundImage: 'none',
    textDecoration: 'underline wavy var(--raft-danger)',
    textUnderlineOffset: '3px',
  },
  '.cm-lintPoint-error::after': { borderBottomColor: 'var(--raft-danger)' },
  '.cm-tooltip, .cm-panels': {
    border: '1px solid var(--raft-line)',
    backgroundColor: 'var(--raft-raised)',
    color: 'var(--raft-ink)',
  },
  '.cm-diagnostic-error': { borderLeftColor: 'var(--raft-danger)' },
});
