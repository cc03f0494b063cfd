// `raft-playground bake`: what a baked page downloads, and how long a large site takes.

import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildPackage } from './build/package.mjs';
import { at } from './build/paths.mjs';
import { run } from './build/run.mjs';
import { buildSite } from './build/site.mjs';
import { main } from './build/step.mjs';

const PAGES = 1_000;
const FIGURES = 20;

/** @type {(value: number) => string} */
const block = (value) => `<pre><code class="language-raft">servers 3
elect S1
write x = ${value}
crash S1
elect S2
&gt; S2 takes over, and still has the write.</code></pre>`;
/** About 30 kB of a post about Raft, with code in another language. */
const POST = `<p>A <a href="/raft/">Raft</a> leader appends <em>each</em> entry to its log, and then replicates it.</p>
<pre><code class="language-rust"><span class="k">let</span> index = node.<span class="f">propose</span>(command)?;</code></pre>
`.repeat(130);

/**
 * Bakes a site with these pages, and prints what its first page with a figure downloads.
 *
 * @param {string} title
 * @param {string[]} bodies
 */
async function measure(title, bodies) {
  const site = mkdtempSync(join(tmpdir(), 'raft-bake-'));
  try {
    for (const [i, body] of bodies.entries()) {
      mkdirSync(join(site, `${i}`));
      writeFileSync(join(site, `${i}/index.html`), `<!doctype html><meta charset="utf-8">${body}`);
    }
    const start = performance.now();
    const report = await run(process.execPath, [at('bin/raft-playground.mjs'), 'bake', site]);
    const seconds = ((performance.now() - start) / 1000).toFixed(1);
    const files = readdirSync(join(site, 'raft'), { recursive: true, withFileTypes: true }).filter((one) =>
      one.isFile(),
    );
    console.log(`${title}: ${seconds} s, ${files.length} files; ${/\d+ kB at first.*/.exec(report)?.[0]}`);
  } finally {
    rmSync(site, { recursive: true });
  }
}

await main(async () => {
  await buildSite();
  await buildPackage();
  await measure('A failover of three servers', [block(1)]);
  for (const line of ['allow crash write', 'show rows caption', 'show ring diagram caption', 'show sequence caption'])
    await measure(`With "${line}"`, [block(1).replace('servers 3', `servers 3\n${line}`)]);
  await measure('Three such blocks', [[1, 2, 3].map(block).join('')]);
  await measure('figure-8', ['<raft-playground scenario="figure-8" show="ring logs caption"></raft-playground>']);
  const pages = Array.from({ length: PAGES }, (_, i) => POST + (i < FIGURES ? block(i) : ''));
  await measure(`${PAGES} pages with ${FIGURES} figures`, pages);
});
