// npm start: sets up what is missing, builds what has changed, serves the site, and then builds the manual, the service
// worker, the package and the debug engine.
// With `-- --dwarf` the debug engine keeps its DWARF, so that Chrome's DWARF extension can show local variables.

import { DwarfEngine } from './build/dwarf-engine.mjs';
import { LateDebugEngine } from './build/late-debug-engine.mjs';
import { LateManual } from './build/late-manual.mjs';
import { buildPackage } from './build/package.mjs';
import { setUp } from './build/setup.mjs';
import { addToSite, buildPages, completeSite, serveSite } from './build/site.mjs';
import { explanation, Missing, main } from './build/step.mjs';
import { buildDebugModule, buildDwarfModule, DWARF_FOLDER, isDebugModuleCurrent } from './build/wasm.mjs';

const port = Number(process.env.PORT ?? 4173);

main(async () => {
  await setUp({ quick: true, withoutDebug: true });
  const debugEngine = isDebugModuleCurrent(true) ? null : new LateDebugEngine();
  const dwarfEngine = process.argv.includes('--dwarf') ? new DwarfEngine() : null;
  debugEngine?.writePlaceholders();
  const manual = new LateManual();
  const engine = dwarfEngine ?? debugEngine;
  await buildPages();
  try {
    const { url } = await serveSite({
      port,
      host: process.env.HOST,
      middleware: (request, response, next) =>
        manual.middleware(request, response, () => (engine ? engine.middleware(request, response, next) : next())),
    });
    console.log(url);
  } catch (error) {
    if (!/already in use/.test(error.message)) throw error;
    throw new Missing(
      `Port ${port} is in use: stop what listens there or choose another one, as in \`PORT=8080 npm start\`.`,
    );
  }
  await manual.complete(completeSite);
  // Only the commands need the package, so the site is served even if this fails.
  await buildPackage().catch((error) => console.error(explanation(error)));
  if (debugEngine) await addToSite(() => debugEngine.complete(() => buildDebugModule(true)));
  // This builds nothing, but prints the line that the README tells readers to wait for.
  else await buildDebugModule(true);
  await dwarfEngine?.complete(buildDwarfModule, DWARF_FOLDER);
});
