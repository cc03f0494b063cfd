const NAMESPACE = 'http://www.w3.org/2000/svg';

/** An SVG element with its attributes. */
export function svg<K extends keyof SVGElementTagNameMap>(
  name: K,
  attributes: Record<string, string | number> = {},
  ...children: SVGElement[]
): SVGElementTagNameMap[K] {
  const element = document.createElementNS(NAMESPACE, name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
  element.append(...children);
  return element;
}

let maker: SVGSVGElement | undefined;

/** What moves an element to a place, in numbers: an attribute would be parsed again at every frame. */
export function translation(element: SVGGraphicsElement): SVGTransform {
  maker ??= svg('svg');
  const transform = maker.createSVGTransform();
  transform.setTranslate(0, 0);
  return element.transform.baseVal.appendItem(transform);
}

/** Puts an element last into another one, or takes it out: whatever is there costs time each time a browser looks at styles. */
export function keep(child: Element, parent: Element, isShown: boolean): void {
  if (isShown === (child.parentNode === parent)) return;
  if (isShown) parent.append(child);
  else child.remove();
}

/** Writes an attribute only when it changed, since most stay as they are from frame to frame. */
export class Attributes {
  readonly #element: Element;
  readonly #written = new Map<string, string | null>();

  constructor(element: Element) {
    this.#element = element;
  }

  /** `null` takes it away. */
  set(name: string, value: string | null): void {
    if (this.#written.get(name) === value) return;
    this.#written.set(name, value);
    if (value === null) this.#element.removeAttribute(name);
    else this.#element.setAttribute(name, value);
  }
}

export class Text {
  readonly #element: Element;
  #written = '';

  constructor(element: Element) {
    this.#element = element;
  }

  set(value: string): void {
    if (this.#written === value) return;
    this.#written = value;
    this.#element.textContent = value;
  }
}
