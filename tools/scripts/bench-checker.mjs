// The linearizability checker beside porcupine-rs, on the same generated histories.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { at, target } from './build/paths.mjs';
import { run } from './build/run.mjs';

const folder = join(target, 'porcupine');
const histories = join(folder, 'histories');
const manifest = at('tools/bench/porcupine/Cargo.toml');

mkdirSync(histories, { recursive: true });
await run('cargo', ['build', '--release', '--locked', '--manifest-path', manifest, '--target-dir', folder]);
const example = ['--quiet', '--release', '-p', 'raft-sim', '--example', 'checker_speed'];
await run('cargo', ['run', ...example, '--', histories, join(folder, 'release/porcupine-peer')], { inherit: true });
