import { EditorView } from '@codemirror/view';

/** Inserts typed text through CodeMirror, because browsers may add a style attribute, which a strict CSP forbids. */
export function insertTypedText({ inputType, data, isComposing }: InputEvent, view: EditorView): boolean {
  if (inputType !== 'insertText' || data === null || isComposing || view.composing) return false;
  const { state } = view;
  if (state.readOnly) return true;
  const { from, to } = state.selection.main;
  const insert = () => state.update(state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
  if (!state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, insert)))
    view.dispatch(insert());
  return true;
}
