// The address of build.html: `#stage=2`, or `#v1:…&stage=2` with code. `?trials=50` sets the number of random trials.

import type { Stage } from '../../../course/grader/types.js';
import { decodeLink, encodeLink } from '../../src/engine/formats/link.js';

export const STAGES: readonly Stage[] = [1, 2, 3, 4];
const DEFAULT_TRIALS = 1000;
const MAX_TRIALS = 1_000_000;

export interface Address {
  stage: Stage | null;
  /** The packed code of a link. */
  code: string | null;
}

export function parseHash(hash: string): Address {
  const body = hash.replace(/^#/, '');
  const stage = Number(new URLSearchParams(body).get('stage'));
  return { stage: STAGES.find((one) => one === stage) ?? null, code: /^v\d+:[^&]*/.exec(body)?.[0] ?? null };
}

export const hashOf = (stage: Stage, code: string | null): string => `#${code ? `${code}&` : ''}stage=${stage}`;

export const packCode = async (source: string): Promise<string> => (await encodeLink(source)).slice(1);

/** Rejects if the link is damaged. */
export const unpackCode = (code: string): Promise<string> => decodeLink(code);

export function trialsIn(search: string): number {
  const trials = Number(new URLSearchParams(search).get('trials'));
  return Number.isInteger(trials) && trials > 0 ? Math.min(trials, MAX_TRIALS) : DEFAULT_TRIALS;
}
