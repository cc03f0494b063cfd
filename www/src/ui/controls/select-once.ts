import type { DirectiveResult } from 'lit/directive.js';
import { ref } from 'lit/directives/ref.js';

const handled = new WeakSet<object>();

/** A directive for an `<input>`. It focuses the field and selects its text, once for each `occasion`. */
export function selectOnce(occasion: object): DirectiveResult {
  return ref((field) => {
    if (!(field instanceof HTMLInputElement) || handled.has(occasion)) return;
    handled.add(occasion);
    // The field is not in the document until the render ends.
    queueMicrotask(() => {
      field.focus();
      field.select();
    });
  });
}
