// The generated glue gives instances that share nothing.

import { readFile } from 'node:fs/promises';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { createGlue, type Glue } from './generated/glue.js';

let module: WebAssembly.Module;
beforeAll(async () => {
  module = await WebAssembly.compile(await readFile(new URL('./generated/raft_wasm_bg.wasm', import.meta.url)));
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

test('in two parts the engine does what it does whole, and asks for the rest once', async () => {
  const [first, rest] = await Promise.all([part('first'), part('rest')]);
  for (const name of ['figure-8', 'joint-consensus', 'install-snapshot', 'executed-twice']) {
    const scenario = await readFile(new URL(`../../scenarios/${name}.json`, import.meta.url), 'utf8');
    const played = ({ Simulation }: Glue) => {
      const simulation = Simulation.fromScenario(scenario);
      simulation.runScript(100_000);
      return [simulation.traceHash(), simulation.stateHash(), simulation.save()];
    };
    let asked = 0;
    const bring = () => {
      asked++;
      return rest;
    };
    expect(played(createGlue(first, bring)), name).toEqual(played(createGlue(module)));
    expect(asked, name).toBe(1);
  }
});

test('until somebody acts, the first part is enough', async () => {
  const first = await part('first');
  const { Simulation } = createGlue(first, () => {
    throw new Error('the rest is needed');
  });
  const simulation = Simulation.create({ servers: 5, seed: 1_000 });
  for (let time = 0; time < 3_000; time += 10) {
    simulation.advanceTo(time, 10_000);
    simulation.frame();
  }
  expect(simulation.markers(0, false, 1_000).some(({ kind }) => kind === 'leader')).toBe(true);
  expect(() => simulation.act({ type: 'crash', server: 1 })).toThrow('the rest is needed');
});

async function part(name: 'first' | 'rest'): Promise<WebAssembly.Module> {
  return WebAssembly.compile(await readFile(new URL(`./generated/raft_wasm_${name}.wasm`, import.meta.url)));
}
