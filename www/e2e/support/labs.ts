// Helpers for the tests of the Lab.

import type { Locator } from 'playwright-core';
import type { RuleName } from '../../src/engine.js';

type Element = HTMLElementTagNameMap['raft-playground'];

/** Switches a rule off in the run, as the panel of rules does. */
export function withoutRule(element: Locator, rule: RuleName): Promise<void> {
  return element.evaluate((node: Element, rule) => {
    node.pause();
    node.cluster?.act({ type: 'setRule', rule, on: false });
    node.refresh();
  }, rule);
}

/** Which invariants are broken in the run that is shown. */
export function broken(element: Locator): Promise<string[]> {
  return element.evaluate((node: Element) => node.cluster?.violations().map(({ invariant }) => invariant) ?? []);
}

/** What the live region has said since, joined. */
export async function listen(element: Locator): Promise<() => Promise<string>> {
  await element.evaluate((node) => {
    const said: string[] = [];
    const region = node.shadowRoot?.querySelector('[data-slot="live"]') as HTMLElement;
    new MutationObserver(() => said.push(region.textContent ?? '')).observe(region, { childList: true });
    Object.assign(globalThis, { said });
  });
  return () => element.evaluate(() => (globalThis as unknown as { said: string[] }).said.join(' '));
}
