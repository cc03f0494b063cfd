// npm run format: puts every file into the house format and applies the linter's safe fixes.

import { installPackages } from './build/packages.mjs';
import { ensureRustComponents, requireNode, requireRust } from './build/prerequisites.mjs';
import { run, runTool } from './build/run.mjs';
import { main, step } from './build/step.mjs';

main(async () => {
  requireNode();
  await requireRust();
  await ensureRustComponents();
  await installPackages();
  await step('Rust', () => run('cargo', ['fmt', '--all']));
  await step('TypeScript', () => runTool('biome', ['check', '--write', '.'], { from: '@biomejs/biome' }));
});
