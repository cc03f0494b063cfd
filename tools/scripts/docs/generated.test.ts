// The generated text of the manual is committed, so that it can be read on a code host. These tests fail when it is stale, and
// `npm run docs:generate` rewrites it.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Cluster } from '../../../www/src/engine.js';
import { at } from '../build/paths.mjs';
import { markdownFiles } from './pages.mjs';
import { apiReferences } from './reference/api.mjs';
import { blogsReference } from './reference/blogs.mjs';
import { problemsReference } from './reference/problems.mjs';
import { rulesReference } from './reference/rules.mjs';
import { scenarioReference } from './reference/scenario.mjs';
import { tokensReference } from './reference/tokens.mjs';

/** A page's introduction is above this line, and is written by hand. */
const MARKER = /^(<!-- The rest is generated.*-->)$/m;

const GENERATORS: Record<string, () => string | Promise<string>> = {
  'docs/course/build-codes.md': problemsReference,
  'docs/generated/api-build.md': () => api('grader'),
  'docs/generated/api-contrast.md': () => api('raft-contrast'),
  'docs/generated/api-devtools.md': () => api('devtools'),
  'docs/generated/api-element.md': () => api('raft-playground'),
  'docs/generated/api-engine.md': () => api('engine'),
  'docs/generated/api-node.md': () => api('node'),
  'docs/generated/api-workshop.md': () => api('workshop'),
  'docs/generated/css-properties.md': tokensReference,
  'docs/generated/rules.md': rules,
  'docs/generated/scenario-format.md': scenarioReference,
  'docs/guide/blogs.md': () => blogsReference('en'),
  'docs/guide/blogs.zh.md': () => blogsReference('zh'),
};

const read = (file: string): string => readFileSync(at(file), 'utf8');

test.for(Object.entries(GENERATORS))('%s is current; if not, run `npm run docs:generate`', async ([file, generate]) => {
  const [written, marker] = read(file).split(MARKER);
  expect(marker).toBeDefined();
  await expect(`${written}${marker}\n\n${await generate()}\n`).toMatchFileSnapshot(at(file));
});

test('every page with generated text has a generator', () => {
  const pages = markdownFiles().filter((file) => file.startsWith('docs/generated/') || MARKER.test(read(file)));
  expect(pages.sort()).toEqual(Object.keys(GENERATORS));
});

const ENTRIES = ['grader', 'raft-contrast', 'devtools', 'raft-playground', 'engine', 'node', 'workshop'];
/** One run of the compiler gives them all. */
let references: Record<string, string> | undefined;

/** The reference of the entry point `www/src/ENTRY.ts`. */
function api(entry: string): string {
  references ??= apiReferences(ENTRIES);
  const text = references[entry];
  if (!text) throw new Error(`${entry} has no reference`);
  return text;
}

async function rules(): Promise<string> {
  const cluster = await Cluster.create({ servers: 3, seed: 1 });
  try {
    return await rulesReference(cluster.rules());
  } finally {
    cluster.dispose();
  }
}
