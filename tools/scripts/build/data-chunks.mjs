// Keeps the number of files in dist/ down: hosts limit the files of an upload, and count requests.

import { mustMatch } from './must-match.mjs';

const MAP_COMMENT = /\/\/# sourceMappingURL=\S+\s*$/;
const LESSON_FILE = /\/(?:scenarios|content\/lessons|content\/challenges\/tasks)\/([\w-]+)\.(?:json\?raw|yaml)$/;

/** One chunk for a lesson, its scenario and its task. A figure needs the first two, and a task is at most 2 kB more. */
export const lessonChunks = {
  name: (/** @type {string} */ id) => LESSON_FILE.exec(id)?.[1] ?? null,
};

/**
 * Leaves out the source maps that map nothing, which are those of lessons, scenarios, recorded runs and other data.
 *
 * @type {import('vite').Plugin}
 */
export const withoutEmptyMaps = mustMatch([MAP_COMMENT], (matched) => ({
  name: 'without-empty-maps',
  apply: 'build',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      for (const chunk of Object.values(bundle)) {
        const map = bundle[`${chunk.fileName}.map`];
        if (chunk.type !== 'chunk' || map?.type !== 'asset') continue;
        if (/[^;,]/.test(JSON.parse(Buffer.from(map.source).toString()).mappings)) continue;
        delete bundle[map.fileName];
        if (MAP_COMMENT.test(chunk.code)) matched(MAP_COMMENT);
        chunk.code = chunk.code.replace(MAP_COMMENT, '');
      }
    },
  },
}));
