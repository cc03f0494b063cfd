// Finds a lab, and tells its layout.

import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { GoTestError } from './errors.mjs';

/**
 * @typedef {object} Lab
 * @property {'2018' | '2021' | '2025' | '2026'} layout The first year in which the course used it.
 * @property {string} src The folder that holds `raft` and `labrpc`.
 * @property {string} raft
 * @property {string} [service] The folder whose tests run, if it is a service on top of Raft.
 * @property {string[]} [programs] The service's servers in `src/main`, in the layout of 2026.
 * @property {string} labrpc
 * @property {string | undefined} module
 * @property {string} [gopath] Set if the lab's imports need one.
 */

/**
 * The services on top of Raft, by their folder in `src`.
 *
 * @type {Record<string, { raft: string, programs?: string[] }>}
 */
const SERVICES = {
  kvraft: { raft: 'raft' },
  shardmaster: { raft: 'raft' },
  shardctrler: { raft: 'raft' },
  shardkv: { raft: 'raft' },
  'kvraft1/rsm': { raft: 'raft1', programs: ['rsm1d'] },
  kvraft1: { raft: 'raft1', programs: ['kvraft1d'] },
  shardkv1: { raft: 'raft1', programs: ['shardgrp1d', 'kvsrv1d'] },
};

/**
 * @param {string} folder The lab's root, its `src`, or the folder of its Raft or of a service.
 * @returns {Lab}
 */
export function findLab(folder) {
  if (!isFolder(folder)) throw new GoTestError(`${folder} is not a folder. Name the folder of your lab`);
  // Go matches the overlay against real paths.
  const start = realpathSync(folder);
  const tested = findService(start) ?? findRaft(start);
  const { raft } = tested;
  const src = dirname(raft);
  const labrpc = join(src, 'labrpc');
  if (!isFolder(labrpc)) throw new GoTestError(`${labrpc} is missing. Restore it from the course's repository`);
  const folders = { ...tested, src, labrpc };

  // Editors add a go.mod to old labs too, so the imports decide.
  const code = readdirSync(raft)
    .filter((name) => /^[^._].*\.go$/.test(name))
    .map((name) => readFileSync(join(raft, name), 'utf8'))
    .join('\n');
  const prefix = /^\s*(?:import\s+)?"((?:\S+\/)?)labrpc"/m.exec(code)?.[1];
  if (prefix === '') return { ...folders, layout: '2018', module: undefined, gopath: dirname(src) };
  const module = prefix === '../' ? undefined : moduleOf(src);
  if (module === undefined) return { ...folders, layout: '2018', module };
  const hasProcesses = (!tested.service || tested.programs) && existsSync(join(src, 'main/raft1d.go'));
  if (hasProcesses) return { ...folders, layout: '2026', module };
  return { ...folders, layout: isFolder(join(src, 'tester1')) ? '2025' : '2021', module };
}

/** @typedef {Pick<Lab, 'raft' | 'service' | 'programs'>} Tested */

/** @type {(start: string) => Tested | undefined} */
function findService(start) {
  for (const [path, service] of Object.entries(SERVICES)) {
    const raft = join(start.slice(0, -path.length), service.raft);
    const isInLab = hasRaft(raft) && isFolder(join(raft, '../labrpc'));
    if (start.endsWith(`/${path}`) && isInLab) return { ...service, raft, service: start };
  }
  return undefined;
}

/** @type {(start: string) => Tested} */
function findRaft(start) {
  const raft = ['.', 'raft1', 'raft', 'src/raft1', 'src/raft'].map((path) => join(start, path)).find(hasRaft);
  if (raft) return { raft };
  const paths = ['raft', 'raft1', ...Object.keys(SERVICES)];
  for (let src = dirname(start); src !== dirname(src); src = dirname(src)) {
    const served = paths.map((path) => join(src, path)).filter((folder) => hasRaft(folder) || findService(folder));
    const names = served.filter(isFolder).map((folder) => relative(src, folder));
    if (names.length > 0)
      throw new GoTestError(
        `go-test does not run the tests of ${relative(src, start)}. Run it in one of these folders of ${src}: ${names.join(', ')}`,
      );
  }
  throw new GoTestError(
    `there is no MIT 6.824 or 6.5840 lab in ${start}. Run go-test in src/raft or src/raft1, the folder of raft.go, or in a service beside it: ${paths.slice(2).join(', ')}`,
  );
}

/**
 * The import path of a folder, if a module holds it.
 *
 * @type {(folder: string) => string | undefined}
 */
function moduleOf(folder) {
  for (let root = folder; root !== dirname(root); root = dirname(root)) {
    const file = join(root, 'go.mod');
    const name = existsSync(file) && /^\s*module\s+"?([^\s"]+)/m.exec(readFileSync(file, 'utf8'))?.[1];
    if (name) return name + folder.slice(root.length);
  }
  return undefined;
}

/** @type {(folder: string) => boolean} */
const hasRaft = (folder) => existsSync(join(folder, 'raft.go'));

/** @type {(path: string) => boolean} */
const isFolder = (path) => existsSync(path) && statSync(path).isDirectory();
