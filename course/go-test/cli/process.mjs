// The layout of 2026 starts each server as a process. This overlay runs them as goroutines of the test instead.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { GoTestError } from './errors.mjs';

const SOURCES = new URL('./process/', import.meta.url);
const PACKAGE = 'tester1/simprocess';
const PACKAGE_CLAUSE = /^package \w+/gm;

/** @typedef {[anchor: RegExp, replacement: string]} Edit */

/**
 * @param {import('./lab.mjs').Lab} lab
 * @param {Map<string, string>} earlier Files that are already replaced.
 * @returns {Map<string, string>}
 */
export function processOverlay({ src, raft, service, programs = ['raft1d'], module }, earlier) {
  const overlay = new Map();
  for (const name of ['process.go', 'socket.go'])
    overlay.set(join(src, PACKAGE, name), readFileSync(new URL(name, SOURCES), 'utf8'));
  const files = editsFor(`"${module}/${PACKAGE}"`, programs, service ? packageOf(service) : 'raft');
  for (const [name, edits] of Object.entries(files)) {
    const file = join(src, name);
    let text = earlier.get(file) ?? (existsSync(file) ? readFileSync(file, 'utf8') : '');
    for (const [anchor, replacement] of edits) {
      if (text.search(anchor) < 0)
        throw new GoTestError(
          `${file} is missing or differs from the course's file of 2026. The course has changed its tester since January 2026, so pull its update (git pull). If you edited the file, restore the original`,
        );
      text = text.replace(anchor, replacement);
    }
    // A main package cannot be imported, so it becomes an external test file.
    const program = /^main\/(\w+)/.exec(name)?.[1];
    overlay.set(program ? join(service ?? raft, `simprocess_${program}_test.go`) : file, text);
  }
  return overlay;
}

/** @type {(folder: string) => string} */
function packageOf(folder) {
  const sources = readdirSync(folder).filter((name) => /^[^._].*(?<!_test)\.go$/.test(name));
  const text = sources.map((name) => readFileSync(join(folder, name), 'utf8')).join('\n');
  return /^package (?!main\b)(\w+)/m.exec(text)?.[1] ?? 'service';
}

/**
 * The edits of each file. None moves a line, so stacks keep their line numbers.
 *
 * @param {string} path The quoted import path of our package.
 * @param {string[]} programs The servers in `src/main`.
 * @param {string} tested The name of the package under test.
 * @returns {Record<string, Edit[]>}
 */
function editsFor(path, programs, tested) {
  /** @type {Edit} */
  const imported = [PACKAGE_CLAUSE, `$&; import simprocess ${path}`];
  /** @type {Edit} */
  const args = [/\bos\.Args\b/g, 'simprocess.Args()'];
  /** @type {Edit} */
  const keepOsImport = [/$/g, '\nvar _ = os.Args\n'];
  /** @type {Edit} */
  const sockets = [/"net"/g, `net ${path}`];
  /** @type {(program: string) => Edit[]} */
  const mainEdits = (program) => [
    [PACKAGE_CLAUSE, `package ${tested}_test`],
    imported,
    args,
    keepOsImport,
    [/^func main\(/gm, `func init() { simprocess.Register("${program}", ${program}) }; func ${program}(`],
  ];
  return {
    ...Object.fromEntries(programs.map((program) => [`main/${program}.go`, mainEdits(program)])),
    'tester1/daemonclnt.go': [
      [/"os\/exec"/g, `exec ${path}`],
      [/\bos\.(Getwd|Remove)\(/g, 'exec.$1('],
    ],
    'tester1/daemonsrv.go': [
      imported,
      args,
      keepOsImport,
      [/\bflag\.Parse\(\)/g, 'flag.CommandLine.Parse(simprocess.Args()[1:])'],
      [/\bos\.FindProcess\(os\.Getpid\(\)\)/g, 'simprocess.Current(), error(nil)'],
      [/^(\s*rpcc) =/gm, '$1[simprocess.Current()] ='],
    ],
    // Package variables are now shared, but each server needs its own connection to the annotator.
    'tester1/annotator.go': [
      imported,
      [/^var rpcc (\S+)/gm, 'var rpcc = map[*simprocess.Process]$1{}'],
      [/(?<![.\w])rpcc\b(?! = )/g, 'rpcc[simprocess.Current()]'],
    ],
    'tester1/sockrpc/rpcclnt.go': [sockets],
    'tester1/sockrpc/rpcsrv.go': [sockets],
    'tester1/demux/transport.go': [sockets],
  };
}
