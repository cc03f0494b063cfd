// Joins an author's buttons with their narration. Only a figure with buttons downloads this module.

export { compileButtons } from '../../moves/press.js';
export { narratePress } from '../../narration/moves/button-press.js';
