// Replaces every module that the light script leaves out: see tools/scripts/build/package/light-script.mjs.

import { pageError } from '../../scenario/reasons.js';

throw pageError('noEngine', {});
