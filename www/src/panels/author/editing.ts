// What only the editor needs, fetched when it is opened.

export { mistakeOf, mistakesIn } from './checking.js';
export { JsonEditor } from './editor.js';
