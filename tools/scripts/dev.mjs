// npm run dev: Vite's development server; the engine is rebuilt whenever its Rust source changes.

import { watch } from 'node:fs';
import { buildFonts } from './build/fonts.mjs';
import { at } from './build/paths.mjs';
import { setUp } from './build/setup.mjs';
import { explanation, main } from './build/step.mjs';
import { buildWasm } from './build/wasm.mjs';

/** Long enough for an editor to write all the files of one change. */
const QUIET_MS = 200;

main(async () => {
  const toolchain = await setUp({ quick: true });
  await buildFonts();
  const { createServer } = await import('vite');
  const server = await createServer({ configFile: at('vite.config.ts') });
  await server.listen();
  server.printUrls();

  let timer;
  let building = Promise.resolve();
  const rebuild = () => {
    building = building
      .then(() => buildWasm(toolchain, { quick: true }))
      .catch((error) => console.error(explanation(error)));
  };
  for (const room of ['raft-core/src', 'raft-sim/src', 'raft-wasm/src', 'raft-node-wasm/src', 'scenarios']) {
    watch(at(room), { recursive: true }, () => {
      clearTimeout(timer);
      timer = setTimeout(rebuild, QUIET_MS);
    });
  }
});
