// Many dark pages do not declare `color-scheme`, so the scheme is inferred from their colours.

/**
 * Gives the element the page's colour scheme, and a figure's caption the page's font. Follows theme changes until
 * `signal` aborts.
 */
export function followPageScheme(root: ShadowRoot, signal: AbortSignal): void {
  const sheet = new CSSStyleSheet();
  let applied = '';
  const update = () => {
    const styles = ancestorsOf(root.host).map((ancestor) => getComputedStyle(ancestor));
    const scheme = detectScheme(styles);
    const font = styles[0]?.getPropertyValue('--raft-font-serif') || getComputedStyle(root.host).fontFamily;
    // The attribute `theme` and the page's own rules for the element win over these.
    const rules = `:host([show]) { --raft-font-serif: ${font} } ${scheme && `:host { color-scheme: ${scheme} }`}`;
    if (rules !== applied) sheet.replaceSync(rules);
    applied = rules;
  };
  root.adoptedStyleSheets.push(sheet);
  update();

  // A theme is switched by an attribute, a style sheet, a checkbox or the system, and may fade in.
  const observer = new MutationObserver(update);
  for (const ancestor of ancestorsOf(root.host)) observer.observe(ancestor, { attributes: true });
  observer.observe(document.head, { attributes: true, childList: true, subtree: true });
  signal.addEventListener('abort', () => {
    observer.disconnect();
    root.adoptedStyleSheets = root.adoptedStyleSheets.filter((other) => other !== sheet);
  });
  for (const type of ['load', 'change', 'transitionend'])
    document.addEventListener(type, update, { capture: true, signal });
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', update, { signal });
}

/** The scheme that the ancestors' styles suggest. It is empty if the inherited scheme should stay. */
function detectScheme(styles: CSSStyleDeclaration[]): 'dark' | 'light' | '' {
  const [around] = styles;
  if (!around || /^(only )?(light|dark)( only)?$/.test(around.colorScheme)) return '';
  // Light text implies a dark background, even if that is an image or a slide whose colour cannot be read.
  if ((estimateLightness(around.color) ?? 0) > 0.75) return 'dark';
  const background = styles
    .map((style) => estimateLightness(style.backgroundColor))
    .find((value) => value !== undefined);
  if (background === undefined) return '';
  return background < 0.4 ? 'dark' : 'light';
}

/** The element's ancestors, from its parent outwards and across shadow roots. */
function ancestorsOf(element: Element): Element[] {
  const parent = element.parentElement ?? (element.parentNode as ShadowRoot | null)?.host;
  return parent ? [parent, ...ancestorsOf(parent)] : [];
}

/** The approximate lightness of a computed colour, from 0 to 1. `undefined` if it is mostly transparent. */
function estimateLightness(color: string): number | undefined {
  const [first, second = 0, third = 0, alpha = 1] = color.match(/(?<=[( ])(-?\d[\d.e-]*|none)/g)?.map(Number) ?? [];
  if (first === undefined || alpha < 0.5) return undefined;
  if (color.startsWith('ok')) return first;
  if (color.startsWith('l')) return first / 100;
  return (0.3 * first + 0.6 * second + 0.1 * third) / (color.startsWith('rgb') ? 255 : 1);
}
