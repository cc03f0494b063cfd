// The box for the text: a plain one at first, and CodeMirror once that has loaded.

import { withoutFence } from '../../../src/scenario/text-form/editing.js';
import type { Problem } from './problems.js';
import type { TextEditor } from './text-editor.js';

export class TextBox {
  readonly #root = Object.assign(document.createElement('div'), { className: 'text-box' });
  readonly #plain = Object.assign(document.createElement('textarea'), {
    name: 'script',
    spellcheck: false,
    autocapitalize: 'off',
  });
  readonly #onChange: (text: string, cursor: number) => void;
  #editor: TextEditor | null = null;
  #isRequested = false;
  #isComposing = false;
  #text = '';
  #problems: Problem[] = [];

  /** `onCursor` gets the line that holds the cursor, from 1. */
  constructor(onInput: (text: string) => void, onCursor: (line: number) => void) {
    this.#onChange = (text, cursor) => {
      const isEdited = text !== this.#text;
      this.#text = text;
      if (isEdited) onInput(text);
      onCursor(text.slice(0, cursor).split('\n').length);
    };
    const plain = this.#plain;
    for (const type of ['input', 'keyup', 'click'])
      plain.addEventListener(type, () => {
        const text = withoutFence(plain.value);
        if (text !== plain.value) plain.value = text;
        this.#onChange(text, plain.selectionEnd);
      });
    for (const type of ['compositionstart', 'compositionend'])
      this.#plain.addEventListener(type, () => {
        this.#isComposing = type === 'compositionstart';
      });
    this.#root.append(this.#plain);
  }

  /** Returns the box's element, which is always the same. */
  view(text: string, label: string, problems: Problem[]): HTMLElement {
    if (text !== this.#text) {
      this.#plain.value = text;
      this.#editor?.setText(text);
    }
    if (problems !== this.#problems || label !== this.#plain.ariaLabel) this.#editor?.annotate(label, problems);
    this.#text = text;
    this.#problems = problems;
    this.#plain.ariaLabel = label;
    return this.#root;
  }

  /** Downloads CodeMirror, which takes over the text and the cursor. If that fails, the plain box stays. */
  async upgrade(): Promise<void> {
    if (this.#isRequested) return;
    this.#isRequested = true;
    const module = await import('./text-editor.js').catch(() => null);
    if (!module) return;
    const plain = this.#plain;
    if (this.#isComposing) await new Promise((resolve) => plain.addEventListener('compositionend', resolve));
    const hadFocus = document.activeElement === plain;
    this.#editor = new module.TextEditor(this.#root, plain.value, this.#onChange);
    this.#editor.annotate(plain.ariaLabel ?? '', this.#problems);
    if (hadFocus) this.#editor.focus(plain.selectionStart, plain.selectionEnd);
    plain.remove();
  }
}
