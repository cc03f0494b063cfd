// What tests of hostile text do inside of a page: there it goes through hundreds of documents without a word to the test runner.

type Playground = HTMLElementTagNameMap['raft-playground'];

declare global {
  /** There in pages with `installProbes`. */
  var probes: {
    /** What came through since it was asked last. */
    came(): string[];
    /** Shows a text, if there is one, plays its script and looks at every panel. Resolves to why it was refused, if it was. */
    show(node: Playground, text: string | null): Promise<string | null>;
  };
}

/** Runs in the page, before any script of its own, and so names nothing from outside. */
export function installProbes(): void {
  /** Enough for the script of any document. */
  const STEPS = 60;
  /** The first page, which is in the same document, has pictures of its own. */
  const BAD =
    'img:not(.landing img),iframe,object,embed,base,style,body script,[data-hostile],[srcdoc],a[href^="javascript:" i]';

  function came(): string[] {
    const { noted, hostile } = globalThis as unknown as { noted: string[]; hostile?: number };
    const found = noted.splice(0);
    if (hostile !== undefined) found.push(`code ${hostile}`);
    const polluted = Object.keys(Object.prototype);
    if (polluted.length > 0) found.push(`prototype ${polluted}`);
    const roots = [...document.querySelectorAll('raft-playground')].flatMap(({ shadowRoot }) => shadowRoot ?? []);
    for (const root of [document, ...roots]) {
      for (const { outerHTML } of root.querySelectorAll(BAD)) found.push(outerHTML.slice(0, 200));
      for (const { tagName, attributes } of root.querySelectorAll('*'))
        for (const { name } of attributes) if (name.startsWith('on')) found.push(`${tagName} ${name}`);
    }
    return found;
  }

  async function show(node: Playground, text: string | null): Promise<string | null> {
    if (text !== null) {
      const opened = new Promise<string | null>((resolve) => {
        node.addEventListener('ready', () => resolve(null), { once: true });
        node.addEventListener('error', (event: Event) => resolve((event as CustomEvent).detail.message), {
          once: true,
        });
      });
      node.load(text);
      const refusal = await opened;
      if (refusal !== null) return refusal;
      node.step(STEPS);
    }
    for (const tab of node.shadowRoot?.querySelectorAll<HTMLElement>('[data-panel]') ?? []) tab.click();
    for (const name of ['share', 'closeShare'])
      node.shadowRoot?.querySelector<HTMLElement>(`[data-do="${name}"]`)?.click();
    return null;
  }

  globalThis.probes = { came, show };
}
