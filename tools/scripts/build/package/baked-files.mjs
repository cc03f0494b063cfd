// The list of the files that each kind of figure loads, from which `raft-playground bake` copies.

import { sourceOf } from '../paths.mjs';

export const BAKED_FILES = 'baked-files.json';

/** The modules of www/src that a figure of ring, logs, diagram, sequence and caption imports, by the parts of www/src/publish/bake/site.ts. */
export const LIGHT_PARTS = {
  script: ['raft-playground'],
  figure: ['element/looks/recorded-figure', 'state/sources/recorded-figure', 'state/sources/built-in-runs'],
  'words:en': ['i18n/en/core'],
  'words:zh': ['i18n/zh/core'],
  quorums: ['state/queries/quorum-finder'],
  ring: ['panels/stage/ring-panel'],
  voters: ['panels/stage/voters/view'],
  diagram: ['panels/diagram/panel', 'i18n/en/panels/diagram', 'i18n/zh/panels/diagram'],
  sequence: ['panels/sequence/panel'],
  // A script or a mention can ask for the voter table at any time.
  'on-demand:ring': ['panels/stage/voters/view'],
  // For tooltips and announcements.
  'on-demand:diagram': ['i18n/en/index', 'i18n/en/panels', 'i18n/zh/index', 'i18n/zh/panels'],
  // For a violation without a sentence, for `poster()`, for pointing, and for an error in Chinese.
  'on-demand:figure': ['engine/wording/catalog', 'element/shell/figure-export', 'element/explanations/tooltip'],
  'on-demand:words:zh': ['i18n/zh/index'],
};

export const ALL_PARTS = {
  ...LIGHT_PARTS,
  history: ['panels/history/panel'],
  'application:en': ['element/looks/application', 'i18n/en/index', 'i18n/en/panels'],
  'application:zh': ['element/looks/application', 'i18n/zh/index', 'i18n/zh/panels'],
  // A figure with `allow`, besides the wasm.
  play: ['element/looks/playable', 'state/playback/moves', 'state/workbench'],
  // An author's buttons, with the parser of the text form.
  buttons: ['state/playback/press-buttons'],
  // The first download of a figure that needs the engine, besides the wasm.
  live: ['element/looks/application', 'i18n/en/index', 'engine/loading/module', 'model/text-form/index'],
};

/**
 * Writes the list, with a further part for each drawing and each recorded built-in scenario. Only the bundler knows which chunks
 * hold a module.
 *
 * @param {Record<string, string[]>} parts
 * @returns {import('vite').Plugin}
 */
export const bakedFiles = (parts) => ({
  name: 'baked-files',
  apply: 'build',
  generateBundle(_, bundle) {
    const chunks = Object.values(bundle).filter((output) => output.type === 'chunk');
    /** The chunks of these modules, and all that they import at once. @param {string[]} ids */
    const filesOf = (ids) => {
      const found = new Set(
        ids.flatMap((id) => {
          const own = chunks.filter((chunk) => chunk.facadeModuleId === id || chunk.moduleIds.includes(id));
          return own.length > 0 ? own : this.error(`no chunk holds ${id}, which a baked figure needs`);
        }),
      );
      for (const { imports } of found)
        for (const chunk of chunks) if (imports.includes(chunk.fileName)) found.add(chunk);
      return [...found].map(({ fileName }) => fileName).sort();
    };
    /** @type {Record<string, string[]>} */
    const modules = Object.fromEntries(Object.entries(parts).map(([part, names]) => [part, names.map(sourceOf)]));
    for (const id of this.getModuleInfo(sourceOf('panels/drawings/registry'))?.dynamicallyImportedIds ?? [])
      modules[`drawing:${/(\w+)\.ts$/.exec(id)?.[1]}`] = [sourceOf('panels/drawings/panel'), id];
    for (const id of chunks.flatMap(({ moduleIds }) => moduleIds)) {
      const [, scenario] = /\/generated\/recorded\/([^/.]+)/.exec(id) ?? [];
      if (scenario) modules[`built-in:${scenario}`] = [...(modules[`built-in:${scenario}`] ?? []), id];
    }
    const files = Object.entries(modules).map(([part, ids]) => [part, filesOf(ids)]);
    this.emitFile({ type: 'asset', fileName: BAKED_FILES, source: JSON.stringify(Object.fromEntries(files.sort())) });
  },
});
