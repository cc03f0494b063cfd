// A stored text tells the story that it told in each release, and given logs are read as they were.
// tools/scripts/record-behaviour.mjs wrote the fixtures with the
// releases' own builds: never regenerate them.
// @module-tag basic

import { describe, expect, test } from 'vitest';
import { observe } from '../../../tools/scripts/checks/behaviour.mjs';
import { Cluster } from '../../src/engine.js';
import { compile } from '../../src/publish/markdown/recorder.js';
import { Workshop } from '../../src/workshop.js';
import { distinctCases } from '../distinct.js';
import { releasesWith, rows } from '../examples.js';

const build = { Cluster, workshop: Workshop.shared(), compile };

const RELEASES = releasesWith('behaviour.jsonl');

const CASES = distinctCases(RELEASES, (release) =>
  rows(release, 'behaviour.jsonl').map((row) => ({
    ...row,
    isOlderText: release === '4b4f5f8' && row.kind === 'text',
  })),
);

describe.each([...new Set(CASES.map(({ release }) => release))])('%s', (release) => {
  const cases = CASES.filter((one) => one.release === release);
  const kinds = [...new Set(cases.map(({ kind }) => kind))];
  const tags = release === RELEASES.at(-1) ? [] : ['full'];

  test.for(kinds)('every %s input has the outcome that it had', { tags }, async (kind) => {
    for (const { input, outcome, isOlderText } of cases.filter((one) => one.kind === kind)) {
      // Such a text always compiles, and the setting gives the story that it told.
      if (isOlderText && outcome) expect.soft(await observe(build, kind, input), input).not.toBeNull();
      const given = isOlderText ? `version 2\n${input}` : input;
      expect.soft(await observe(build, kind, given), JSON.stringify(input)).toEqual(outcome);
    }
  });
});
