import type { Strings } from '../i18n/index.js';
import type { StackedRun } from '../store/ui-state.js';

/** The label of a button that returns to the run that was left last. */
export function backLabel(stack: readonly StackedRun[], { runStack }: Strings): string {
  if (stack.at(-1)?.replacedBy === 'other') return runStack.toOther;
  return stack.length === 1 ? runStack.back : runStack.backOnce;
}
