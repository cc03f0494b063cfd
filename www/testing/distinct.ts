// The fixtures of the releases repeat each other. These functions give a test each distinct case once.

import { fixture, type Release, releasesWith, rows } from './examples.js';

/** Each distinct case, with the newest release that has it. A case must hold its input and its expected result. */
export function distinctCases<Case extends object>(
  releases: readonly Release[],
  casesOf: (release: Release) => Case[],
): (Case & { release: Release })[] {
  const entries = releases.flatMap((release) =>
    casesOf(release).map((one) => [JSON.stringify(one), { ...one, release }] as const),
  );
  return [...new Map(entries).values()];
}

/** The distinct rows of a file in JSON lines. */
export const distinctRows = (name: string) => distinctCases(releasesWith(name), (release) => rows(release, name));

/** One release for each distinct content of a file, or of one field of its JSON. */
export const distinctReleases = (name: string, field?: string): Release[] =>
  distinctCases(releasesWith(name), (release) => {
    const text = fixture(release, name);
    const content: unknown = field === undefined ? text : JSON.parse(text)[field];
    return content === undefined ? [] : [{ content }];
  }).map(({ release }) => release);
