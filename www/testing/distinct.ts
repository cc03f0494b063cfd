// The fixtures of the releases repeat some rows and fields. These functions give a test each distinct case once.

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

/** One release for each distinct value of a field in a file's JSON. */
export const distinctReleases = (name: string, field: string): Release[] =>
  distinctCases(releasesWith(name), (release) => {
    const content: unknown = JSON.parse(fixture(release, name))[field];
    return content === undefined ? [] : [{ content }];
  }).map(({ release }) => release);
