// Runs the examples of the manual, and reads what the releases stored.

import { existsSync, readFileSync } from 'node:fs';

/** The commits of the releases, from 0.1.0 on. */
export const RELEASES = [
  '172bb09',
  '4b4f5f8',
  '3c1017a',
  'e11a81e3',
  'd11af528',
  'd829e1a7',
  'e370c1df',
  'a66137fe',
  '53a2d8c0',
  '1a5f9a50',
  'd17e570c',
  '9632b105',
  '1a76faa2',
  '0d83b5f3',
  '130fff52',
  'e4ed7c4e',
  '1d923e43',
  '091d067e',
  '5e88aa8a',
  '2397d1a1',
  'ba33e847',
] as const;
export type Release = (typeof RELEASES)[number];

const ENTRIES: Record<string, () => Promise<unknown>> = {
  'raft-playground/engine': () => import('../src/engine.js'),
  'raft-playground/workshop': () => import('../src/workshop.js'),
  'raft-playground/node': () => import('../src/node.js'),
  'raft-playground/devtools': () => import('../src/devtools.js'),
};
const AsyncFunction = (async () => {}).constructor as FunctionConstructor;

/** Runs a module's text in Node, with the package's entry points taken from the source. `scope` adds variables. */
export function runProgram(code: string, scope: Record<string, unknown> = {}): Promise<unknown> {
  const body = code
    .replace(/^import (\{[^}]*\}) from ('.*');/gm, 'const $1 = await load($2);')
    .replace(/^import (\w+) from ('.*');/gm, 'const { default: $1 } = await load($2);');
  const load = (name: string) => ENTRIES[name]?.() ?? import(name);
  const variables = { load, console: { log() {}, table() {} }, ...scope };
  return (async () => AsyncFunction(...Object.keys(variables), body)(...Object.values(variables)))();
}

const fixturePath = (release: Release, name: string): URL => new URL(`../fixtures/${release}/${name}`, import.meta.url);

/** A file that a release wrote. */
export const fixture = (release: Release, name: string): string => readFileSync(fixturePath(release, name), 'utf8');

/** The releases whose folder has this file, oldest first. */
export function releasesWith(name: string): Release[] {
  const releases = RELEASES.filter((release) => existsSync(fixturePath(release, name)));
  if (releases.length === 0) throw new Error(`no release has the fixture ${name}`);
  return releases;
}

/** The rows of a release's file in JSON lines. */
export function rows(release: Release, name: string) {
  return fixture(release, name)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
}
