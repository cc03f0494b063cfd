// Writes what a release does with seeded inputs, for www/testing/releases/released-behaviour.test.ts. Run it once for each release:
//
//   node tools/scripts/record-behaviour.mjs DIST > www/fixtures/COMMIT/behaviour.jsonl
//
// DIST is the release's own build. What it refuses or misreads is not promised, and is left out.

import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { observe } from './checks/behaviour.mjs';
import { behaviourCases } from './checks/behaviour-inputs.mjs';

const dist = process.argv[2];
if (dist === undefined || !existsSync(join(dist, 'engine.js'))) {
  console.error('Name the dist/ of a built release: node tools/scripts/record-behaviour.mjs DIST');
  process.exit(2);
}

/** A module of the release, or nothing if it has none of that name. @param {string} name */
const load = async (name) => (existsSync(join(dist, name)) ? import(pathToFileURL(resolve(dist, name)).href) : {});

/** 0.1.1 has its compiler only in a chunk that the element loads. */
const chunk = readdirSync(join(dist, 'assets')).find((name) => /^text-form-.*\.js$/.test(name));
const { parse, scenarioOf } = await load(`assets/${chunk}`);
const { compile = parse && (async (/** @type {string} */ text) => scenarioOf(parse(text))) } =
  await load('recorder.js');
const [{ Cluster }, { RaftNode }, { Workshop }] = await Promise.all([
  load('engine.js'),
  load('node.js'),
  load('workshop.js'),
]);
const build = { Cluster, RaftNode, workshop: new Workshop(), compile };
/** @type {Record<string, unknown>} */
const offered = { cluster: Cluster, node: RaftNode, logs: build.workshop.analyzeLogs, text: compile };

for (const { kind, input, meant } of behaviourCases()) {
  const outcome = offered[kind] ? await observe(build, kind, input) : null;
  if (outcome === null || (meant && !('logs' in outcome && isDeepStrictEqual(outcome.logs, meant)))) continue;
  console.log(JSON.stringify({ kind, input, outcome }));
}
