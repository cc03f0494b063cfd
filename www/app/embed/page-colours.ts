// Gives embed.html the colours of the page around its frame. The element then follows them as it would in that page.

/** Computed styles at the frame, from embed-resize.ts. `defaultScheme` is that of the page's `meta` tag. */
export type PageColours = Record<'color' | 'backgroundColor' | 'colorScheme' | 'defaultScheme', string>;

/** The first such tag of a document wins. */
const meta = Object.assign(document.createElement('meta'), { name: 'color-scheme' });

/** Without `colours`, the document gets its own again. */
export function mirrorColours(around: HTMLElement, colours: PageColours | undefined): void {
  meta.content = colours?.defaultScheme ?? '';
  if (colours) document.head.prepend(meta);
  else meta.remove();
  // A frame is transparent only if it has the scheme of its page.
  document.documentElement.style.colorScheme = colours?.colorScheme ?? '';
  around.style.color = colours?.color ?? '';
  around.style.backgroundColor = colours?.backgroundColor ?? '';
}
