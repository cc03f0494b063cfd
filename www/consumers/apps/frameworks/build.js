import { readFile } from 'node:fs/promises';
import { build } from 'esbuild';
import { compile } from 'svelte/compiler';

const svelte = {
  name: 'svelte',
  setup: ({ onLoad }) =>
    onLoad({ filter: /\.svelte$/ }, async ({ path }) => ({
      contents: compile(await readFile(path, 'utf8'), {}).js.code,
    })),
};
await build({
  entryPoints: ['main.js'],
  outdir: 'out',
  bundle: true,
  splitting: true,
  format: 'esm',
  plugins: [svelte],
});
