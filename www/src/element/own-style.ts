/** The custom properties that an element sets in its own `style` attribute, which the page may overwrite. */
export class OwnStyle {
  readonly #element: HTMLElement;
  readonly #values = new Map<string, string | null>();

  constructor(element: HTMLElement) {
    this.#element = element;
  }

  /** `null` removes the property. */
  set(name: string, value: string | null): void {
    this.#values.set(name, value);
    this.#element.style.setProperty(name, value);
  }

  /** Sets those again that are missing. A value of the page stays. */
  restore(): void {
    const { style } = this.#element;
    for (const [name, value] of this.#values)
      if (value && !style.getPropertyValue(name)) style.setProperty(name, value);
  }
}
