// The first part of the engine: enough for a page until somebody acts.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createGlue } from '../generated/glue.js';

const part = (name: string) =>
  new WebAssembly.Module(readFileSync(new URL(`../generated/raft_wasm_${name}.wasm`, import.meta.url)));

test('a cluster that is only looked at needs no more than the first part, however its memory is used', () => {
  const first = part('first');
  const rest = part('rest');
  const asked: number[] = [];
  for (let seed = 1; seed <= 12; seed++) {
    const { Simulation } = createGlue(first, () => {
      asked.push(seed);
      return rest;
    });
    const simulation = Simulation.create({ servers: 5, seed });
    const header = Simulation.frameLayout().header.indexOf('events');
    let seen = 0;
    for (let timeMs = 0; timeMs < 600; timeMs += 4) {
      simulation.advanceTo(timeMs, 10_000);
      const events = simulation.frame()[header] ?? 0;
      simulation.events(seen, events - seen);
      for (const many of [1, 40, 250]) simulation.events(Math.max(0, events - many), many);
      for (let event = 0; event < events; event += 7) simulation.events(event, 1);
      simulation.markers(0, false, 250);
      simulation.commitTimes(4);
      simulation.lastDecision();
      seen = events;
    }
    simulation.free();
  }
  expect(asked).toEqual([]);
});
