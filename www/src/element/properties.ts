// Properties that write an element's attributes, for the props of React, Vue and Svelte.
//
// A framework assigns a prop if the element has a member of that name, and otherwise writes it as an attribute. So without
// a property, Vue would write `autoplay="false"`, and React would assign `highlight` over the method.
// The properties are not declared in the types, because a subclass may have a method or a field of the same name.

/**
 * Whether the page uses Vue or Svelte, which write a boolean as text unless the element has a property for it.
 * Other pages must not get such properties: Preact would assign `""` for a prop that is `null`, and so turn it on.
 */
export const writesBooleansAsText = (): boolean => '__VUE__' in globalThis || '__svelte' in globalThis;

/** Gives the class a property for each of these attributes that has none yet. */
export function defineProperties({ prototype }: { prototype: HTMLElement }, attributes: readonly string[]): void {
  for (const name of attributes.filter((name) => !Object.hasOwn(prototype, name)))
    Object.defineProperty(prototype, name, {
      configurable: true,
      get(this: HTMLElement): unknown {
        // The inherited `lang` is a string even without its attribute.
        return Reflect.get(HTMLElement.prototype, name, this) ?? this.getAttribute(name);
      },
      set(this: HTMLElement, value: unknown): void {
        // A page may add a method of that name.
        if (typeof value === 'function') shareWithAttribute(this, name, value);
        else writeAttribute(this, name, value);
      },
    });
}

/**
 * Lets a method share its name with an attribute: assigning a function replaces the method, and any other value sets the
 * attribute. The property is on the element itself, so that it also covers the method of a subclass.
 */
export function shareWithAttribute(element: HTMLElement, name: string, method?: unknown): void {
  let replacement = method;
  Object.defineProperty(element, name, {
    configurable: true,
    get: (): unknown => replacement ?? Object.getPrototypeOf(element)[name],
    set(value: unknown): void {
      if (typeof value === 'function') replacement = value;
      else writeAttribute(element, name, value);
    },
  });
}

/**
 * Removes and returns the values that were assigned before the element was defined, which would hide its properties.
 * The element assigns them again once it is connected, because attributes that a constructor sets are not observed.
 */
export function takeEarlyValues(element: HTMLElement, attributes: readonly string[]): [string, unknown][] {
  const early = Object.entries(element).filter(([name]) => attributes.includes(name));
  for (const [name] of early) Reflect.deleteProperty(element, name);
  return early;
}

function writeAttribute(element: HTMLElement, name: string, value: unknown): void {
  if (value === false || value === null || value === undefined) element.removeAttribute(name);
  else element.setAttribute(name, value === true ? '' : String(value));
}
