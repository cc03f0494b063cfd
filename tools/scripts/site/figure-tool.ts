// What the build needs for the figures of the site's own pages. site-figures.mjs loads it as one bundle.

export { rowsSizeOf } from '../../../www/src/publish/bake/first-view.js';
export { planPage } from '../../../www/src/publish/bake/page/page.js';
export { generatedFiles, SHEET, writePage } from '../../../www/src/publish/bake/page/write-page.js';
export { SIZE, sizeRules } from '../../../www/src/publish/bake/size.js';
export { pictureOf } from '../../../www/src/publish/picture/picture.js';
export { recordFigure, toDataUrl } from '../../../www/src/publish/record-figure.js';
export { landingPoster } from './landing-poster.js';
export { postPicture, refusalLink, thumbnail } from './landing-runs.js';
