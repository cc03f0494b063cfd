// The declarations that tsc cannot derive from an element's class: its attributes, its events, and its tag in React's JSX.

/** For each element, the type that maps the names of its events to their details. */
const DETAILS = {
  'raft-playground': "import('./store/runs/run-monitor.js').PlaygroundEvents",
  'raft-contrast':
    '{ ready: null; momentchange: { number: number; inStory: boolean }; playingchange: { playing: boolean }; error: { code: string; message: string } }',
};

/** @param {import('./manifest.mjs').Element} element */
export function elementTypes({ name, tagName, attributes }) {
  const members = attributes.map(
    ({ name, description = '' }) => `  /** ${description} */\n  '${name}'?: string | number | boolean | undefined;`,
  );
  const methods = ['add', 'remove'].map((verb) => {
    const options = `options?: boolean | ${verb === 'add' ? 'Add' : ''}EventListenerOptions`;
    return `  ${verb}EventListener<K extends keyof ${name}EventMap>(
    type: K,
    listener: (this: ${name}, event: ${name}EventMap[K]) => unknown,
    ${options},
  ): void;
  ${verb}EventListener(type: string, listener: EventListenerOrEventListenerObject, ${options}): void;`;
  });
  return `
/** The attributes of \`<${tagName}>\`, for JSX and templates. */
export interface ${name}Attributes {
${members.join('\n')}
}
type Details = ${DETAILS[tagName]};
/** The events that \`<${tagName}>\` adds to those of every element. */
export type ${name}Events = { [K in keyof Details]: CustomEvent<Details[K]> };
export type ${name}EventMap = Omit<HTMLElementEventMap, keyof Details> & ${name}Events;
export interface ${name} {
${methods.join('\n')}
}
export {};
`;
}

/** @param {import('./manifest.mjs').Element[]} elements */
export function reactTypes(elements) {
  const imports = elements.map(
    ({ name, tagName }) => `import type { ${name}, ${name}Attributes, ${name}Events } from './${tagName}.js';`,
  );
  const tags = elements.map(({ name, tagName }) => `'${tagName}': Props<${name}, ${name}Attributes, ${name}Events>;`);
  return `import type { DetailedHTMLProps, HTMLAttributes } from 'react';
${imports.join('\n')}

/** React 19 listens for a custom element's event \`x\` if it has the prop \`onx\`. */
type Props<Element, Attributes, Events> = DetailedHTMLProps<HTMLAttributes<Element>, Element> &
  Attributes & { [K in keyof Events & string as \`on\${K}\`]?: (event: Events[K]) => void };

declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      ${tags.join('\n      ')}
    }
  }
}
`;
}
