// The explorer: whole runs of `raft-sim explore`, with one thread and with two, and next to them a peer.
//
//   node tools/scripts/bench-explorer.mjs [PEER [ROUNDS]]
//
// PEER is the example `raft` of the crate stateright as it is published:
//
//   cargo install stateright --version =0.31.0 --locked --example raft --root target/peer
//   node tools/scripts/bench-explorer.mjs target/peer/bin/raft
//
// The peer uses every core, models no snapshots, reads or membership changes, checks four properties, and does not merge symmetric
// states. So speed and bytes per state can be compared, but not the numbers of states.
//
// Runs take turns, round by round. CPU time and memory are read from /proc while a program runs, so this needs Linux. To look
// takes time, too: runs that are compared by the clock are left alone.

import { spawn, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { target } from './build/paths.mjs';
import { run } from './build/run.mjs';
import { median, spread } from './checks/spread.mjs';

const [peer, rounds = '3'] = process.argv.slice(2);
const raftSim = join(target, 'release/raft-sim');
/** Time between two looks at a running program. The last one misses at most this much of it. */
const LOOK_MS = 4;
const TICKS_PER_SECOND = 100;

const SEARCHES = [
  ['3 servers, 2 timeouts, 1 command, 1 crash', ['--crashes', '1']],
  ['3 servers, 3 timeouts, 1 command, 2 terms', ['--timeouts', '3', '--terms', '2']],
  ['3 servers, 2 timeouts, 2 commands, 1 copy', ['--proposals', '2', '--duplicates', '1']],
  ['3 servers, slow disks, 2 commands, 1 crash', ['--slow-disks', '--proposals', '2', '--crashes', '1']],
  ['4 servers, 2 timeouts, 1 command', ['--servers', '4']],
  ['5 servers, 2 timeouts, 2 terms', ['--servers', '5', '--proposals', '0', '--terms', '2']],
].map(([name, more]) => [name, ['explore', ...more, '--max-states', '1000000']]);

/** Runs a program to its end: what it printed, its CPU time, and most memory. */
function watch(program, args) {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, {
      stdio: ['ignore', 'pipe', 'ignore'],
      env: { ...process.env, RUST_LOG: 'off' },
    });
    const seen = { output: '', cpu: 0, bytes: 0 };
    const look = () => {
      try {
        const proc = `/proc/${child.pid}`;
        const [user, system] = readFileSync(`${proc}/stat`, 'utf8').split(') ')[1].split(' ').slice(11, 13).map(Number);
        const memory = /VmHWM:\s+(\d+) kB/.exec(readFileSync(`${proc}/status`, 'utf8'));
        seen.cpu = (user + system) / TICKS_PER_SECOND;
        if (memory) seen.bytes = Number(memory[1]) * 1024;
      } catch {
        // It has just ended.
      }
    };
    const timer = setInterval(look, LOOK_MS);
    child.stdout.on('data', (chunk) => {
      look();
      seen.output += chunk;
    });
    child.on('error', reject);
    child.on('close', () => {
      clearInterval(timer);
      resolve(seen);
    });
  });
}

/** How long a program runs, in milliseconds. */
function wall(program, args) {
  const start = performance.now();
  spawnSync(program, args, { stdio: 'ignore' });
  return performance.now() - start;
}

const number = (value) => Math.round(value).toLocaleString('en');

/** What `raft-sim explore` counted. */
function counted({ output }) {
  const [, states, generated] = /(\d+) states \(.*, (\d+) steps,/.exec(output);
  const [, tables] = /([\d.]+) bytes per state/.exec(output);
  return { states: Number(states), generated: Number(generated), tables: Number(tables) };
}

/** What the peer counted. */
function countedByPeer({ output }) {
  const [, generated, states] = /Done\. states=(\d+), unique=(\d+)/.exec(output);
  return { states: Number(states), generated: Number(generated), tables: undefined };
}

const programs = SEARCHES.map(([name, args]) => ({
  name,
  counted,
  runs: [],
  walls: [],
  run: () => watch(raftSim, [...args, '--jobs', '1']),
  threads: () => ['1', '2'].map((jobs) => wall(raftSim, [...args, '--jobs', jobs])),
}));
if (peer)
  programs.push({
    name: 'stateright, 3 servers, depth 10',
    counted: countedByPeer,
    runs: [],
    walls: [],
    run: () => watch(peer, ['check', '3', '10']),
  });

await run('cargo', ['build', '--quiet', '--release', '-p', 'raft-sim'], { inherit: true });
for (let round = 0; round < Number(rounds); round += 1) {
  for (const program of programs) {
    program.runs.push(await program.run());
    if (program.threads) program.walls.push(program.threads());
  }
}
console.log(
  '| search | states | steps | steps/s of CPU | kept, B/state | memory, B/state | 1 thread, ms | 2, ms | ratio |',
);
console.log('|---|---|---|---|---|---|---|---|---|');
for (const { name, counted, runs, walls } of programs) {
  const { states, generated, tables } = counted(runs[0]);
  const perSecond = spread(runs.map((it) => generated / it.cpu));
  const memory = median(runs.map((it) => it.bytes)) / states;
  const times = [0, 1].map((at) => spread(walls.map((wall) => wall[at])));
  const ratios = walls.map(([one, two]) => one / two);
  const compared = walls.length === 0 ? ['', '', ''] : [...times, spread(ratios, 2)];
  const cells = [
    ...[name, number(states), number(generated), perSecond, tables?.toFixed(1) ?? '', memory.toFixed(0)],
    ...compared,
  ];
  console.log(`| ${cells.join(' | ')} |`);
}
