// Gives node.js its own copy of the loader. The shared one lies in a chunk of the engine, which imports most of a figure.

import { sourceOf } from '../paths.mjs';

const COPY = '?node';
const NODE = sourceOf('engine/node/raft-node');
/** They hold nothing that node.js shares with other entries. `RaftError` must stay one class. */
const COPIED = [sourceOf('engine/loading/load'), sourceOf('engine/reasons')];

/** @type {import('vite').Plugin} */
export const nodeCopies = {
  name: 'node-copies',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /\/(load|reasons)\.js$/ },
    async handler(source, importer) {
      if (importer !== NODE && !importer?.endsWith(COPY)) return null;
      const resolved = await this.resolve(source, importer);
      return resolved && COPIED.includes(resolved.id) ? resolved.id + COPY : null;
    },
  },
};
