// Replaces store/sources/built-in-runs.ts in the light script. A baked figure has a recording of its own.

import type * as BuiltInRuns from '../../store/sources/built-in-runs.js';

export const packedRun: typeof BuiltInRuns.packedRun = async () => undefined;

export const textOf: typeof BuiltInRuns.textOf = () => '';
