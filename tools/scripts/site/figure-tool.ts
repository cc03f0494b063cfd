// What the build needs for the figures of the site's own pages. site-figures.mjs loads it as one bundle.

export { planPage } from '../../../www/src/bake/page.js';
export { pictureOf } from '../../../www/src/bake/picture.js';
export { generatedFiles, SHEET, writePage } from '../../../www/src/bake/write-page.js';
export { recordFigure, toDataUrl } from '../../../www/src/record-figure.js';
export { landingPoster } from './landing-poster.js';
export { postPicture, refusalLink, thumbnail } from './landing-runs.js';
