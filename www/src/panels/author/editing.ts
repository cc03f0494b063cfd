// What only the editor needs, fetched when it is opened.

export { JsonEditor } from './editor.js';
export { mistakeOf, mistakesIn } from './checking.js';
