// npm run dev: Vite's development server. A change in the Rust source rebuilds the engine and reloads the open pages.

import { devEngine } from './build/dev-engine.mjs';
import { tryEngine } from './build/engine-trial.mjs';
import { buildFonts } from './build/fonts.mjs';
import { at } from './build/paths.mjs';
import { setUp } from './build/setup.mjs';
import { forget } from './build/stamp.mjs';
import { main, together } from './build/step.mjs';
import { buildDebugModule, buildWasm, DEBUG, MODULES } from './build/wasm.mjs';

main(async () => {
  await setUp({ quick: true });
  await buildFonts();

  /** @param {() => boolean} isOutdated */
  async function build(isOutdated) {
    try {
      await buildWasm({ quick: true, withoutDebug: true });
      if (!isOutdated()) await together(tryEngine, () => buildDebugModule(true));
    } finally {
      // The compiler may have read a later source than the one that a stamp names.
      if (isOutdated()) for (const { name } of [...MODULES, DEBUG]) forget(name);
    }
  }

  const { createServer } = await import('vite');
  const server = await createServer({ configFile: at('vite.config.ts'), plugins: [devEngine({ build })] });
  await server.listen();
  server.printUrls();
});
