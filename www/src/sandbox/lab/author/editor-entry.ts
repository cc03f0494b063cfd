// The code that is loaded when the JSON editor is first opened.

export { JsonEditor } from './editor.js';
export { engineError, errorsIn } from './validation.js';
