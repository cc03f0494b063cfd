// The generated glue gives instances that share nothing.

import { readFile } from 'node:fs/promises';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { createGlue } from '../generated/glue.js';

let module: WebAssembly.Module;
beforeAll(async () => {
  module = await WebAssembly.compile(await readFile(new URL('../generated/raft_wasm_bg.wasm', import.meta.url)));
});

test('each call has classes of its own', () => {
  expect(createGlue(module).Simulation).not.toBe(createGlue(module).Simulation);
});

test('what one cluster does leaves another one alone', () => {
  const config = { servers: 3, seed: 1 };
  const busy = createGlue(module).Simulation.create(config);
  const idle = createGlue(module).Simulation.create(config);
  const before = idle.stateHash();
  while (busy.stateHash() === before) expect(busy.step()).toBe(true);
  expect(idle.stateHash()).toBe(before);
  busy.free();
  expect(idle.stateHash()).toBe(before);
});

test('memory grows in few steps, since each may cost the page a garbage collection', () => {
  const { Instance } = WebAssembly;
  let memory!: WebAssembly.Memory;
  WebAssembly.Instance = class extends Instance {
    constructor(...args: ConstructorParameters<typeof Instance>) {
      super(...args);
      memory = this.exports.memory as WebAssembly.Memory;
    }
  };
  onTestFinished(() => void Object.assign(WebAssembly, { Instance }));
  const { Simulation } = createGlue(module);
  const simulation = Simulation.create({ servers: 5, seed: 1, load: { requestsPerSecond: 1_000 } });
  const sizes = new Set<number>();
  for (let timeMs = 0; memory.buffer.byteLength < 8e6; timeMs += 10) {
    simulation.advanceTo(timeMs, 10_000);
    sizes.add(memory.buffer.byteLength);
  }
  expect(sizes.size).toBeLessThan(20);
});
