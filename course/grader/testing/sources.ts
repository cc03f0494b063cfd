// The starter file and the worked solutions as text, and small edits to them.

import { readFileSync } from 'node:fs';
import type { Stage } from '../types.js';

export const STAGES: readonly Stage[] = [1, 2, 3, 4];

const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

export const STARTER = read('build/starter.js');

export const solution = (stage: Stage): string => read(`course/content/solutions/stage-${stage}.js`);

/** Replaces the first `find` after the start of `method`. */
export type Edit = [method: string, find: string, replacement: string];

/** Throws if an edit finds nothing in its method, so that a change to a solution cannot silently disable it. */
export function edited(source: string, edits: readonly Edit[]): string {
  return edits.reduce((text, [method, find, replacement]) => {
    const start = text.indexOf(`\n  ${method}(`);
    const at = text.indexOf(find, start);
    if (start < 0 || at < 0 || at > text.indexOf('\n  }\n', start)) throw new Error(`${method} has no "${find}"`);
    return text.slice(0, at) + replacement + text.slice(at + find.length);
  }, source);
}
