// The simulator in wasm: one instance, with checker, trace and history on. In both modules: the engine of pages, which is small, and the
// one of the workshop, which is fast and runs whatever takes long.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { generated } from './build/paths.mjs';
import { MODULES } from './build/wasm.mjs';
import { median, spread } from './checks/spread.mjs';

const ROUNDS = 15;
/** Time in which the engine only compiles what is hot. A page that has run for some seconds is past it. */
const WARM_UP_MS = 3_000;
const NO_LIMIT = 0xffff_ffff;

/** CPU time of this process: other programs on the machine disturb it less than they disturb a clock. */
function cpuMs() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** Runs a fresh cluster `ROUNDS` times; `drive` returns how many steps it made. */
function measure(instance, name, config, drive) {
  const times = [];
  let steps = 0;
  let events = 0;
  let memory = 0;
  const warm = performance.now() + WARM_UP_MS;
  while (times.length < ROUNDS) {
    const { Simulation, initSync } = instance();
    const simulation = Simulation.create(config);
    const layout = Simulation.frameLayout().header;
    const isWarm = performance.now() > warm;
    const start = cpuMs();
    steps = drive(simulation);
    if (isWarm) times.push(cpuMs() - start);
    events = simulation.frame()[layout.indexOf('events')];
    memory = initSync().memory.buffer.byteLength;
    simulation.free();
  }
  const ms = median(times);
  const perSecond = (count) => Math.round((count / ms) * 1000).toLocaleString('en');
  const mebibytes = (memory / 2 ** 20).toFixed(1);
  console.log(`| ${name} | ${spread(times, 1)} | ${perSecond(steps)} | ${perSecond(events)} | ${mebibytes} |`);
}

const seconds = (count) => (simulation) => simulation.advanceTo(count * 1000, NO_LIMIT);
const loaded = (requestsPerSecond) => ({ servers: 5, seed: 1, load: { requestsPerSecond } });

for (const { name, stem, glue } of MODULES.filter(({ crate }) => crate === 'raft-wasm')) {
  const { createGlue } = await import(pathToFileURL(join(generated, `${glue}.js`)));
  const module = await WebAssembly.compile(await readFile(join(generated, `${stem}_bg.wasm`)));
  console.log(`\nModule ${name}:\n`);
  const instance = () => createGlue(module);
  runs(instance);
  seeks(instance);
}

function runs(instance) {
  console.log('| run | CPU ms | steps/s | events/s | MiB of wasm memory |\n|---|---|---|---|---|');
  const run = (name, config, drive) => measure(instance, name, config, drive);
  run('5 servers, 60 s at 10 requests/s', loaded(10), seconds(60));
  run('5 servers, 60 s of heartbeats', loaded(0), seconds(60));
  run('5 servers, 10 s at 2,000 requests/s', loaded(2000), seconds(10));
  run('5 servers at 200 requests/s, 100,000 events', loaded(200), (simulation) => toEvents(simulation, 100_000));
}

function seeks(instance) {
  const { Simulation } = instance();
  const steady = Simulation.create(loaded(200));
  console.log();
  seekIn('a run of 100,000 events', steady, toEvents(steady, 100_000));
  // With this latency, hundreds of messages are in flight.
  const options = { electionTimeoutMs: [20_000, 40_000], heartbeatMs: 20 };
  const burst = Simulation.create({ servers: 9, seed: 1, options, network: { latencyMs: [370, 390] } });
  seekIn('a burst of 10,000 entries', burst, replicate(burst, 10_000));
}

function seekIn(name, simulation, steps) {
  const times = Array.from({ length: 200 }, (_, i) => {
    const step = Math.imul(i, 2_654_435_761) >>> 0;
    const start = performance.now();
    simulation.seek(step % steps);
    return performance.now() - start;
  });
  console.log(`seek in ${name}: median ${median(times).toFixed(2)} ms, worst ${Math.max(...times).toFixed(2)} ms`);
}

/** Gives a new leader so many commands at once, and time to replicate them; returns the number of steps. */
function replicate(simulation, count) {
  simulation.act({ type: 'timeout', server: 1 });
  simulation.advanceTo(2_000, NO_LIMIT);
  for (let i = 0; i < count; i++) simulation.act({ type: 'propose', server: 1, command: `x=${i}` });
  simulation.advanceTo(12_000, NO_LIMIT);
  return simulation.frame()[simulation.constructor.frameLayout().header.indexOf('step')];
}

/** Steps until so many events have happened; returns the number of steps. */
function toEvents(simulation, count) {
  const { header } = simulation.constructor.frameLayout();
  const at = header.indexOf('events');
  while (simulation.frame()[at] < count) for (let i = 0; i < 50; i++) simulation.step();
  return simulation.frame()[header.indexOf('step')];
}
