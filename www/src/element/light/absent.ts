// Replaces every module that the light script leaves out: see tools/scripts/build/package/light-script.mjs.

import { pageError } from '../../model/reasons.js';

throw pageError('noEngine', {});
