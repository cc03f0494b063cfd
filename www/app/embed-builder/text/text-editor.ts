// CodeMirror for the text form. In a shadow root it needs no `<style>` element, which the site's CSP forbids.

import { acceptCompletion, autocompletion, type CompletionSource } from '@codemirror/autocomplete';
import { history, historyKeymap, isolateHistory, standardKeymap } from '@codemirror/commands';
import { Compartment, EditorState, StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, keymap, lineNumbers, WidgetType } from '@codemirror/view';
import { suggest } from '../../../src/scenario/text-form/completion.js';
import { withoutFence } from '../../../src/scenario/text-form/editing.js';
import { tokensOf } from '../../../src/scenario/text-form/parser/tokens.js';
import { insertTypedText } from '../../../src/ui/controls/typed-text.js';
import { THEME } from '../../grader/editor-theme.js';
import type { Problem } from './problems.js';

/** A longer text is refused anyway. */
const MAX_COLOURED = 20_000;

const COLOURS = EditorView.theme({
  '.cm-content .cm-line': { paddingLeft: 'calc(6px + 2ch)', textIndent: '-2ch' },
  '.cm-command': { color: 'var(--raft-accent)', fontWeight: '600' },
  '.cm-text': { color: 'var(--raft-leader)' },
  '.cm-comment': { color: 'var(--raft-muted)' },
  '.cm-error': { background: 'var(--raft-danger-soft)', boxShadow: 'inset 3px 0 var(--raft-danger)' },
  '.cm-warning': { background: 'var(--raft-warn-soft)', boxShadow: 'inset 3px 0 var(--raft-candidate)' },
  '.cm-problem': { padding: '0 8px 4px 20px', font: '13px / 1.4 var(--raft-font)' },
});

const syntax = EditorView.decorations.compute(['doc'], ({ doc }) => {
  const lines = doc.sliceString(0, MAX_COLOURED).split('\n');
  const ranges = lines.flatMap((line, at) =>
    tokensOf(line).flatMap(({ kind, word, from }) => {
      const start = doc.line(at + 1).from + from;
      return kind === 'word' ? [] : Decoration.mark({ class: `cm-${kind}` }).range(start, start + word.length);
    }),
  );
  return Decoration.set(ranges, true);
});

const dropFence = EditorState.transactionFilter.of((change) => {
  const pasted = change.isUserEvent('input') ? change.newDoc.toString() : '';
  const insert = withoutFence(pasted);
  if (insert === pasted) return change;
  const selection = { anchor: insert.length };
  return [change, { changes: { from: 0, to: pasted.length, insert }, selection, sequential: true }];
});

class Message extends WidgetType {
  readonly #problem: Problem;

  constructor(problem: Problem) {
    super();
    this.#problem = problem;
  }

  toDOM(): HTMLElement {
    const { severity, text: textContent } = this.#problem;
    return Object.assign(document.createElement('div'), { className: `cm-problem cm-${severity}`, textContent });
  }
}

const label = new Compartment();
const setMarks = StateEffect.define<DecorationSet>();
const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (old, { effects, changes }) => effects.find((one) => one.is(setMarks))?.value ?? old.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

export class TextEditor {
  readonly #view: EditorView;

  /** `onChange` gets the text and the cursor's position after the user has changed either. */
  constructor(host: HTMLElement, doc: string, onChange: (text: string, cursor: number) => void) {
    const complete: CompletionSource = ({ state, pos, explicit }) => {
      const line = state.sliceDoc(state.doc.lineAt(pos).from, pos);
      const { typed, options } = suggest(line, state.sliceDoc(), document.documentElement.lang);
      return typed || explicit ? { from: pos - typed.length, options } : null;
    };
    const extensions = [
      [lineNumbers(), history(), EditorView.lineWrapping, THEME, COLOURS, syntax, dropFence, marks, label.of([])],
      autocompletion({ icons: false, override: [complete] }),
      keymap.of([{ key: 'Tab', run: acceptCompletion }, ...standardKeymap, ...historyKeymap]),
      EditorView.domEventHandlers({ beforeinput: insertTypedText }),
      EditorView.updateListener.of(({ docChanged, selectionSet, state, transactions }) => {
        if ((docChanged || selectionSet) && !transactions.some((one) => one.isUserEvent('page')))
          onChange(state.sliceDoc(), state.selection.main.head);
      }),
    ];
    const root = host.attachShadow({ mode: 'open' });
    this.#view = new EditorView({ doc, extensions, parent: root, root });
  }

  /** The user can undo this. */
  setText(insert: string): void {
    this.#view.dispatch({
      changes: { from: 0, to: this.#view.state.doc.length, insert },
      effects: setMarks.of(Decoration.none),
      annotations: isolateHistory.of('full'),
      userEvent: 'page',
    });
  }

  /** Sets the accessible name, and shows each problem below its line. */
  annotate(name: string, problems: Problem[]): void {
    const { doc } = this.#view.state;
    const ranges = problems.flatMap((problem) => {
      if (problem.line < 1 || problem.line > doc.lines) return [];
      const { from, to } = doc.line(problem.line);
      return [
        Decoration.line({ class: `cm-${problem.severity}` }).range(from),
        Decoration.widget({ widget: new Message(problem), block: true, side: 1 }).range(to),
      ];
    });
    const attributes = EditorView.contentAttributes.of({ 'aria-label': name, tabindex: '0' });
    this.#view.dispatch({ effects: [setMarks.of(Decoration.set(ranges, true)), label.reconfigure(attributes)] });
  }

  focus(anchor: number, head: number): void {
    this.#view.dispatch({ selection: { anchor, head }, scrollIntoView: true });
    this.#view.focus();
  }
}
