// What the page and the worker say to each other. A worker gets one request, and its replies are JSON.

import type { GradeOptions, Source, Trial } from '../../../../course/grader/types.js';

export type Request =
  | { type: 'grade'; source: Source; options: Omit<GradeOptions, 'onProgress'> }
  | { type: 'record'; source: Source; trial: Trial }
  | { type: 'debug'; source: string; trial: Trial; call: number };

/** Any number of `progress`, then a `result` or an `error`. */
export interface Reply {
  type: 'progress' | 'result' | 'error';
  value: unknown;
}
